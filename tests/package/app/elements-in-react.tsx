import 'tabring/elements';
import type { StoreOptions } from 'tabring';
import { useStore } from 'tabring/react';

export function Controls({ options }: { options: StoreOptions<string> }) {
  const { store } = useStore(options);
  return (
    <>
      <tabring-room-menu name="list" store={store} options={options} texts={{ menu: 'Family' }} />
      <tabring-badge store={store} options={options} page-errors />
    </>
  );
}

import { onScopeDispose, shallowRef } from 'vue';

export function useSnapshot(source) {
  const snapshot = shallowRef();
  const unsubscribe = source.subscribe((next) => {
    snapshot.value = next;
  });
  onScopeDispose(unsubscribe);
  return snapshot;
}

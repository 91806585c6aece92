import { html, render } from 'lit';
import { StrictMode, useEffect, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { json } from 'tabring';
import { mountInspector } from 'tabring/inspector';
import { useStore } from 'tabring/react';

function App() {
  const [room, setRoom] = useState('first');
  const { store } = useStore({ room, signaling: false, codec: json<string>() });
  useEffect(() => mountInspector(store), [store]);
  return (
    <>
      <button type="button" disabled={!store} onClick={() => store?.put(`note of ${room}`, 'tea')}>
        Write a note
      </button>
      <button type="button" onClick={() => setRoom('second')}>
        Change the room
      </button>
      <button type="button" onClick={() => store?.close()}>
        Close the store
      </button>
      <tabring-inspector id="inline" store={store} room-faults={false} />
    </>
  );
}

render(html`<h1>With a Lit of its own</h1>`, document.body);
createRoot(document.body.appendChild(document.createElement('main'))).render(
  <StrictMode>
    <App />
  </StrictMode>,
);

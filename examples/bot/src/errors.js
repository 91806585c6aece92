// Shows errors that no other code catches, such as a store that cannot open or a write that fails.
function show(error) {
  if (error instanceof Error) document.querySelector('#error').textContent = error.message;
}

addEventListener('error', ({ error }) => show(error));
addEventListener('unhandledrejection', ({ reason }) => show(reason));

// Sends requests to the admin endpoint, and manages the token.

import {byId, note} from './page-view.js';

const storedToken = () => sessionStorage.getItem('token');

/** Resolves to the body of a successful response. An error has the HTTP status if the node answered. */
export async function request(path, query = {}, {token = storedToken(), ...init} = {}) {
  const headers = token ? {Authorization: 'Bearer ' + token} : {};
  const response = await fetch('api/' + path + '?' + new URLSearchParams(query), {...init, headers}).catch(() => {
    const outcome = init.method ? ' The action may have been carried out: look at the result before you repeat it.' : '';
    throw new Error('The node does not answer. Check that it runs, or open the page of another node.' + outcome);
  });
  if (!response.ok) {
    const {error} = await response.json().catch(() => ({}));
    throw Object.assign(new Error(error ?? 'HTTP status ' + response.status), {status: response.status});
  }
  return response.text();
}

const READ_TIMEOUT_MILLIS = 15000;
export const get = (path, query) => request(path, query, {signal: AbortSignal.timeout(READ_TIMEOUT_MILLIS)}).then(JSON.parse);
export const post = (path, query, body) => request(path, query, {method: 'POST', body}).then(JSON.parse);

export function askForToken() {
  byId('token-error').textContent = '';
  byId('token').showModal();
  return new Promise(closed => byId('token').addEventListener('close', closed, {once: true}));
}

/** A failure stays until it is selected. */
const NOTICE_MILLIS = 8000;
let fading;

export function notify(text, tone) {
  const id = byId('child').open ? 'child-notice' : 'notice';
  byId(id).className = 'notice ' + tone;
  note(id, text);
  byId(id).scrollIntoView({block: 'nearest'});
  clearTimeout(fading);
  if (id === 'notice' && tone === 'good') {
    fading = setTimeout(note, NOTICE_MILLIS, id, '');
  }
}

/** Runs an action that needs the token, and shows the text that it returns or its error. */
export async function act(button, action) {
  if (!storedToken()) {
    await askForToken();
  }
  if (storedToken()) {
    button.disabled = true;
    try {
      notify(await action(), 'good');
    } catch (failed) {
      if (failed.status === 403) {
        sessionStorage.removeItem('token');
        showTokenStatus();
        askForToken();
      }
      notify(failed.status === 403 ? 'The node no longer accepts the token. Enter the present one, and repeat the action.' : failed.message, 'bad');
    }
    button.disabled = false;
    if (document.activeElement === document.body) { // a disabled button loses the focus, and a refresh may have replaced it
      const successor = [...document.querySelectorAll('[data-key]')].find(other => other.dataset.key === button.dataset.key);
      (successor ?? button).focus({preventScroll: true});
    }
    document.dispatchEvent(new Event('changed'));
  }
}

function showTokenStatus() {
  document.body.classList.toggle('unlocked', Boolean(storedToken()));
  byId('unlock').textContent = storedToken() ? 'Forget token' : 'Enter token';
}

byId('unlock').addEventListener('click', () => {
  if (storedToken()) {
    sessionStorage.removeItem('token');
    showTokenStatus();
  } else {
    askForToken();
  }
});
byId('token').addEventListener('submit', async event => {
  event.preventDefault();
  const token = event.target.elements.token.value.trim();
  try {
    await request('token', {}, {token});
    sessionStorage.setItem('token', token);
    showTokenStatus();
    byId('token').close();
    document.dispatchEvent(new Event('changed'));
  } catch (refused) {
    byId('token-error').textContent = refused.status === 403 ? 'The token is wrong, or this node has none.' : refused.message;
  }
});
byId('token').addEventListener('close', () => byId('token').querySelector('form').reset());
byId('token-cancel').addEventListener('click', () => byId('token').close());
['notice', 'child-notice'].forEach(id => byId(id).addEventListener('click', () => getSelection().isCollapsed && note(id, '')));
showTokenStatus();

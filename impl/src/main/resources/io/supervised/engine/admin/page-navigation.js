// Shows one view at a time. The query of the URL names it, because the fragment names the child whose dialog is open.

import {byId, capitalize, make} from './page-view.js';

const links = () => [...byId('views').children];
const viewOf = link => new URLSearchParams(link.search).get('view');

export const parameter = name => new URLSearchParams(location.search).get(name);
export const parameters = name => new URLSearchParams(location.search).getAll(name);

/** Adds an entry to the browser's history, in the place of one that a closed dialog has left. */
export const pushLocation = url => history[history.state?.spent ? 'replaceState' : 'pushState'](null, '', url);

/** The overview stands in for a view that this node does not have. */
export const currentView = () => links().map(viewOf).find(view => view === parameter('view')) ?? 'overview';

/** The kind of work that is shown, such as queues, or else undefined. */
export const currentKind = () => links().find(link => viewOf(link) === currentView()).dataset.kind;

function showView() {
  const id = (currentKind() ? 'work' : currentView()) + '-view';
  document.querySelectorAll('.view').forEach(view => view.hidden = view.id !== id);
  links().forEach(link => link.ariaCurrent = viewOf(link) === currentView() ? 'page' : null);
  document.dispatchEvent(new Event('navigated'));
}

export function navigate(query) {
  const search = '?' + new URLSearchParams(query);
  if (search !== location.search) {
    pushLocation(search);
  }
  showView();
}

/** Gives each kind of work that the application's libraries list a view. */
export function offerKinds(kinds) {
  const offered = links().filter(link => link.dataset.kind);
  if (offered.map(viewOf).join() !== kinds.join()) {
    offered.forEach(link => link.remove());
    links().find(link => viewOf(link) === 'schedules').after(...kinds.map(kind => {
      const link = make('a', {href: '?' + new URLSearchParams({view: kind})}, capitalize(kind));
      link.dataset.kind = kind;
      return link;
    }));
    showView();
  }
}

byId('views').addEventListener('click', event => {
  if (event.target.href && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)) {
    event.preventDefault();
    navigate({view: viewOf(event.target)});
    scrollTo(0, 0);
  }
});
addEventListener('popstate', showView);
showView();

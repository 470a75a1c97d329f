// For each status: the name of the step, and the label and style of an order that has reached it.
const STATUS = {
  PLACED: ['Placed', 'Reserving', 'waiting'],
  RESERVED: ['Reserved', 'Charging', 'waiting'],
  PAID: ['Paid', 'Packing', 'waiting'],
  SHIPPED: ['Shipped', 'Shipped', 'good'],
  OUT_OF_STOCK: ['Out of stock', 'Rejected', 'bad'],
  DECLINED: ['Declined', 'Cancelling', 'bad'],
  RELEASED: ['Stock released', 'Cancelled', 'bad'],
};

const list = document.querySelector('#orders');
const form = document.querySelector('form');
const shown = new Map();

const copyOf = template => document.querySelector(template).content.firstElementChild.cloneNode(true);

function setBadge(badge, text, style) {
  badge.textContent = text;
  badge.className = `badge ${style}`;
}

// Uses only textContent, so that a customer's name is never read as HTML.
function cardOf({ purchase, euros, steps }) {
  const card = copyOf('#order');
  card.querySelector('h2').textContent = purchase.customer;
  card.querySelector('p').textContent = `${purchase.quantity} × ${purchase.product.toLowerCase()} · €${euros}`;
  for (const { status, node } of steps) {
    const step = card.querySelector('ol').appendChild(copyOf('#step'));
    step.className = status;
    step.querySelector('span').textContent = STATUS[status][0];
    step.querySelector('small').textContent = node;
  }
  const [, label, style] = STATUS[steps.at(-1).status];
  setBadge(card.querySelector('.badge'), label, style);
  return card;
}

// Changes and the initial list arrive in any order. The view with more steps is the newer one.
function show(order) {
  const known = shown.get(order.id);
  if (known?.steps >= order.steps.length) return;
  const card = cardOf(order);
  card.dataset.placed = Date.parse(order.steps[0].time);
  if (known) {
    known.card.replaceWith(card);
  } else {
    list.insertBefore(card, [...list.children].find(other => +other.dataset.placed <= +card.dataset.placed) ?? null);
  }
  shown.set(order.id, { card, steps: order.steps.length });
}

// Each stream begins with all orders, which recovers the events that the page has missed.
function connect() {
  const badge = document.querySelector('#connection');
  const events = new EventSource('orders');
  events.onopen = () => setBadge(badge, 'Live', 'good');
  events.onmessage = event => show(JSON.parse(event.data));
  events.onerror = () => {
    events.close(); // the browser's own retry gives up after an error response
    setBadge(badge, 'Reconnecting', 'waiting');
    setTimeout(connect, 1000);
  };
}

// A failed request keeps its id until the form changes, so that trying again cannot order twice.
let id = crypto.randomUUID();
form.oninput = () => id = crypto.randomUUID();
form.onsubmit = async event => {
  event.preventDefault();
  const response = await fetch(`orders/${id}`, {
    method: 'PUT',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(Object.fromEntries(new FormData(form))),
  }).catch(() => null);
  document.querySelector('#error').textContent = response?.ok ? '' : 'The order was not confirmed. It is safe to try again.';
  if (response?.ok) id = crypto.randomUUID();
};

connect();

"use strict";
(() => {
// Every text reaches the page by textContent alone: what students write is never markup.
const find = id => document.getElementById(id);
const isStill = window.matchMedia("(prefers-reduced-motion: reduce)");
let token = document.querySelector('meta[name="lab-token"]').content;
let state = null;  // the last answer to /_lab/state
let chosen = 1;    // the node that was clicked last
let drag = null;   // the node under a finger: { id, x, y, startX, startY, hasMoved }

// ---- Small tools

const translations = new Map(Object.entries(JSON.parse(find("translations").textContent)));

// A message in the course's language, with the values in place of {0}, {1} and so on.
function t(text, ...values) {
  return (translations.get(text) ?? text).replace(/\{(\d+)\}/g, (placeholder, index) => values[index] ?? placeholder);
}

const stateNames = {
  running: t("running"), paused: t("paused"), down: t("down"), leader: t("leader"), candidate: t("candidate"), follower: t("follower"),
};

const drawn = new Set(["svg", "g", "path", "circle", "rect", "line", "text"]);

function make(name, attributes = {}, ...children) {
  const made = drawn.has(name) ? document.createElementNS("http://www.w3.org/2000/svg", name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
}

// These two touch only what has changed: an idle page costs little, and keeps what a person has selected.
function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
function mark(element, attributes) {
  for (const [key, value] of Object.entries(attributes)) {
    if (element.getAttribute(key) !== String(value)) element.setAttribute(key, value);
  }
}

// Keeps one child for each item, in their order; a child stays the same element as long as its key does.
function each(parent, items, keyOf, create, update) {
  const old = new Map([...parent.children].map(child => [child.dataset.key, child]));
  items.forEach((item, place) => {
    const key = String(keyOf(item));
    const child = old.get(key) ?? create(item);
    old.delete(key);
    child.dataset.key = key;
    if (parent.children[place] !== child) parent.insertBefore(child, parent.children[place] ?? null);
    update(child, item);
  });
  for (const child of old.values()) child.remove();
}

// Text from outside: not too much of it, and nothing in it that turns the direction of what stands beside it.
function clipped(text, length = 160) {
  const shown = text.slice(0, length).replace(/[\u202a-\u202e\u2066-\u2069]/g, mark => "\\u" + mark.charCodeAt(0).toString(16));
  return text.length > length ? t("{0} … ({1} characters)", shown, text.length.toLocaleString("en")) : shown;
}
const listed = ids => ids.map(id => "n" + id).join(", ");
const written = groups => groups.map(group => group.join(",")).join(" | ");

function moment(milliseconds) {
  const seconds = milliseconds / 1000, two = number => String(Math.floor(number)).padStart(2, "0");
  if (seconds < 60) return seconds.toFixed(1) + " s";
  const minutes = two(seconds / 60 % 60) + ":" + two(seconds % 60);
  return seconds < 3600 ? minutes : Math.floor(seconds / 3600) + ":" + minutes;
}

// ---- Asking the server

let seenEvent = 0, seenMessage = 0, isSilent = false, timer = 0;
const events = [];

// Addresses are relative, because on a shared server the page is behind a proxy's prefix.
async function poll() {
  const asked = seenEvent;
  let news = null;
  try {
    const answer = await fetch(`_lab/state?texts=localized&events=${seenEvent}&messages=${seenMessage}`,
      { cache: "no-store", signal: AbortSignal.timeout(5000) });
    if (answer.ok) news = await answer.json();
  } catch { /* nobody answers */ }
  clearTimeout(timer);  // two polls may have overlapped
  timer = setTimeout(poll, !news ? 1000 : document.hidden ? 3000 : 250);
  noteSilence(!news);
  if (!news || !state && asked > 0) return;
  if (state && news.run !== state.run) return startAgain();
  if (!state || news.milliseconds >= state.milliseconds) accept(news);  // else a later answer has overtaken it
}

function noteSilence(isSilentNow) {
  if (isSilentNow) {
    write(find("headline"), t("No response; retrying …"));
    find("header").className = "bad";
  }
  if (isSilent !== isSilentNow) speak(isSilentNow ? t("No response; retrying.") : t("The cluster is responding again."));
  isSilent = isSilentNow;
  find("stage").classList.toggle("silent", isSilent);
}

function accept(news) {
  const isFirst = !state;
  state = news;
  take(news.events.filter(event => event.number > seenEvent), isFirst);
  launch(news.messages.filter(message => message.number > seenMessage));
  seenEvent = Math.max(seenEvent, news.lastEvent);
  seenMessage = Math.max(seenMessage, news.lastMessage);
  show();
}

// Another cluster answers: it counts from 1, and its page has a token of its own.
async function startAgain() {
  try {
    const text = await (await fetch("./", { cache: "no-store" })).text();
    const page = new DOMParser().parseFromString(text, "text/html");
    token = page.querySelector('meta[name="lab-token"]').content;
  } catch {
    return;  // the next poll comes here again
  }
  state = drag = null;
  seenEvent = seenMessage = events.length = flights.length = 0;
  find("events").replaceChildren();
  lately.clear();
  contexts.clear();
  tell(t("Connected to a new cluster."));
  await poll();
}

async function control(change) {
  try {
    const answer = await fetch("_lab/control?texts=localized", {
      method: "POST", headers: { "Content-Type": "application/json", "X-Lab-Token": token },
      body: JSON.stringify(change), signal: AbortSignal.timeout(15000),
    });
    const { text, error } = await answer.json();
    tell(text ?? error, !answer.ok);
  } catch {
    tell(t("No response. The action may or may not have taken effect."), true);
  }
  await poll();
}

function tell(text, isBad = false) {
  write(find("told"), clipped(text, 400));
  find("told").classList.toggle("bad-words", isBad);
  if (isBad) speak(text);
}

// ---- Saying it: important events for those who do not see them, a few at a time

const unsaid = [];
let speaking = 0;

function speak(text) {
  unsaid.push(clipped(text));
  speaking ||= setTimeout(() => {
    speaking = 0;
    const [more, said] = [unsaid.length - 4, unsaid.splice(0).slice(-4)];
    find("spoken").textContent = said.join(". ") + (more > 0 ? ". " + t("Earlier events not read out: {0}.", more) : "");
  }, 1200);
}

// ---- What the answer means

const groups = () => state.groups.length ? state.groups : [state.nodes.map(node => node.id)];
const placeOfSide = id => groups().findIndex(group => group.includes(id));
const sideOf = id => groups()[placeOfSide(id)] ?? [id];
const nodeOf = id => state.nodes.find(node => node.id === id);
const isRunning = id => nodeOf(id)?.process === "running";
const hasRoles = () => state.nodes.some(node => "term" in node.fields);
const allPairs = () => state.nodes.flatMap((a, place) => state.nodes.slice(place + 1).map(b => [a.id, b.id]));
const majority = () => Math.floor(state.nodes.length / 2) + 1;
const reach = id => sideOf(id).filter(isRunning).length;

// Who claims to lead, the newest term first: the others have not heard of it yet.
const claimants = () => state.nodes.filter(node => node.role === "leader" && node.process === "running")
  .sort((a, b) => b.fields.term - a.fields.term);

// How a node is drawn, and the word below it.
function look(node) {
  if (node.process !== "running") return [node.process, stateNames[node.process]];
  if (node.role !== "leader") return node.role ? [node.role, stateNames[node.role] ?? node.role] : ["plain", node.service ?? (node.kind === "member" ? "" : node.kind)];
  return node === claimants()[0] && reach(node.id) >= majority() ? ["leader", stateNames.leader] : ["stale", stateNames.leader + "?"];
}

function headline() {
  const count = state.nodes.length, running = state.nodes.filter(node => node.process === "running").length;
  if (!hasRoles()) return running === count ? [t("All {0} nodes are running", count), "good"] : [t("{0} of {1} nodes are running", running, count), "warned"];
  const leader = claimants()[0];
  if (leader && reach(leader.id) >= majority()) return [t("{0} is the leader of term {1}", leader.name, leader.fields.term), "good"];
  const canElect = groups().some(group => group.filter(isRunning).length >= majority());
  if (canElect) return [t("No leader: waiting for an election"), "warned"];
  return [t("No leader: an election needs {0} of {1} nodes that can reach each other", majority(), count), "bad"];
}

function remarks() {
  const found = [];
  const among = process => state.nodes.filter(node => node.process === process).map(node => node.id);
  const [down, paused] = [among("down"), among("paused")];
  if (state.history.verdict === "violated") found.push(["bad", t("✘ the client history violates a guarantee")]);
  if (state.groups.length > 1) found.push(["bad", t("partition: {0}", written(state.groups))]);
  if (down.length) found.push(["bad", down.length > 1 ? t("{0} are down", listed(down)) : t("{0} is down", listed(down))]);
  if (paused.length) found.push(["", paused.length > 1 ? t("{0} are paused", listed(paused)) : t("{0} is paused", listed(paused))]);
  for (const node of claimants().filter(node => look(node)[0] === "stale")) {
    found.push(["", t("{0} still acts as the leader of term {1}, but cannot commit", node.name, node.fields.term)]);
  }
  return found;
}

// ---- Where everything stands: the groups side by side, each in a ring

let places = new Map(), islands = [], cuts = [], width = 0, height = 0, radius = 34;

function arrange() {
  radius = width < 560 || state.nodes.length > 7 ? 25 : 34;
  const [roomX, above, below] = [radius + 16, radius + 8, radius + 36];
  const shares = groups().reduce((sum, group) => sum + group.length + 1, 0);
  let left = 0;
  places = new Map(), islands = [];
  for (const group of groups()) {
    const share = width * (group.length + 1) / shares;
    const tall = Math.min(height - above - below - 8, 110 * group.length);
    const wide = Math.min(share - 2 * roomX - 16, tall * (group.length > 5 ? 2.2 : 1.5));
    const [middleX, middleY] = [left + share / 2, (height + above - below) / 2];
    const points = ring(group.length).map(([x, y], place) => ({ id: group[place], x: middleX + x * wide, y: middleY + y * tall }));
    for (const point of points) places.set(point.id, point);
    const [xs, ys] = [points.map(point => point.x), points.map(point => point.y)];
    const [x, y] = [Math.min(...xs) - roomX, Math.min(...ys) - above];
    islands.push({ x, y, width: Math.max(...xs) + roomX - x, height: Math.max(...ys) + below - y, group });
    left += share;
  }
  cuts = islands.slice(1).map((island, place) => (islands[place].x + islands[place].width + island.x) / 2);
}

// Points on a ring, stretched so that they fill -½ … ½ in both directions.
function ring(count) {
  const first = count === 4 ? -0.75 : -0.5;  // four stand in a square, others have one on top
  const angles = Array.from({ length: count }, (_, place) => Math.PI * (first + 2 * place / count));
  const stretched = values => {
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return values.map(value => high - low < 0.01 ? 0 : (value - low) / (high - low) - 0.5);
  };
  const [xs, ys] = [stretched(angles.map(Math.cos)), stretched(angles.map(Math.sin))];
  return xs.map((x, place) => [x, ys[place]]);
}

const placeOf = id => drag?.hasMoved && drag.id === id ? drag : places.get(id);

// ---- The picture

const layers = Object.fromEntries(["islands", "links", "cuts", "nodes", "words"].map(name => [name, make("g")]));
// Messages pass between the ground and the nodes.
find("ground").append(layers.islands, layers.links, layers.cuts);
find("picture").append(layers.nodes, layers.words);

function drawNetwork() {
  const aimed = drag?.hasMoved ? aim() : null;
  each(layers.islands, islands, island => island.group.join(), () => make("rect", { class: "island", rx: 22 }), (rect, island) => {
    const { x, y, width, height } = island;
    mark(rect, { x, y, width, height, class: island === aimed ? "island aimed" : "island" });
  });
  const pairs = allPairs().filter(([a, b]) => sideOf(a).includes(b));
  each(layers.links, pairs, pair => pair.join(), () => make("g", {}, make("line"), make("text", { class: "harm" })), drawLink);
  each(layers.cuts, cuts, x => x, () => make("g", {}, make("line", { class: "cut" }), make("text", { class: "cut-word" }, t("cut"))), (cut, x) => {
    mark(cut.firstChild, { x1: x, x2: x, y1: 22, y2: height });
    mark(cut.lastChild, { x, y: 14 });
  });
  const others = aimed ? listed(aimed.group.filter(id => id !== drag.id)) : "";
  const hint = !drag?.hasMoved ? "" : others ? t("n{0} with {1}", drag.id, others)
    : aimed ? t("n{0} with no other node", drag.id) : t("n{0} alone", drag.id);
  each(layers.words, hint ? [hint] : [], () => "hint", () => make("text", { class: "drop" }), text => {
    mark(text, { x: Math.min(Math.max(drag.x, 80), width - 80), y: Math.max(drag.y - radius - 12, 16) });
    write(text, hint);
  });
}

function drawLink(link, [a, b]) {
  const [from, to] = [placeOf(a), placeOf(b)];
  const harm = harmOf(a, b);
  mark(link.firstChild, { x1: from.x, y1: from.y, x2: to.x, y2: to.y, class: harm ? "link harmed" : "link" });
  mark(link.lastChild, { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 4 });
  write(link.lastChild, harm);
}

function harmOf(a, b) {
  const harms = state.links.filter(({ from, to }) => from === a && to === b || from === b && to === a);
  const [delay, loss] = ["delayMilliseconds", "lossPercent"].map(name => Math.max(0, ...harms.map(harm => harm[name])));
  return [delay ? `+${delay} ms` : "", loss ? t("{0} % lost", loss) : ""].filter(Boolean).join(", ");
}

const cellCount = 10;

function createNode(node) {
  const cells = Array.from({ length: cellCount }, (_, place) => make("rect", { x: (place - cellCount / 2) * 7 + 0.5, width: 5, height: 8 }));
  const part = (name, className, ...children) => make(name, { class: className }, ...children);
  return make("g", { tabindex: 0, role: "button", "data-node": node.id },
    part("circle", "ring"), part("circle", "disc"), part("path", "cross"), part("text", "name"), part("text", "small"),
    part("text", "word"), part("g", "cells", ...cells));
}

function drawNode(group, node) {
  const [ring, disc, cross, name, small, word, cells] = group.children;
  const [className, says] = look(node), { x, y } = placeOf(node.id), isDragged = drag?.hasMoved && drag.id === node.id;
  mark(group, { class: `node ${className}${isDragged ? " dragged" : ""}`, "aria-label": describe(node) });
  const transform = `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
  if (group.style.transform !== transform) group.style.transform = transform;
  const arm = radius * 0.7;
  mark(ring, { r: radius + 6 });
  mark(disc, { r: radius });
  mark(cross, { d: `M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}` });
  const { term, last } = node.fields;
  write(name, clipped(node.name, 12));
  write(small, term == null ? "" : radius < 30 ? `t${term}` : t("term {0}", term));
  write(word, node.process === "paused" ? "❚❚ " + says : says);
  mark(name, { y: small.textContent ? 1 : 6 });
  mark(small, { y: 15 });
  mark(word, { y: radius + 15 });
  mark(cells, { transform: `translate(0 ${radius + 20})`, visibility: last == null ? "hidden" : "visible" });
  if (last != null) [...cells.children].forEach((cell, place) => mark(cell, { class: cellClass(node.fields, firstCell() + place) }));
}

// The cells are the same places of the log for every node, so that one that is behind shows it.
const firstCell = () => Math.max(1, Math.max(...state.nodes.map(node => node.fields.last ?? 0)) - cellCount + 1);
const cellClass = ({ snapshot, commit, last }, index) =>
  index <= snapshot ? "snapshot" : index <= Math.min(commit, last) ? "committed" : index <= last ? "open" : "missing";

function describe(node) {
  const claims = Object.entries(node.fields).filter(([name]) => !hasRoles() || ["term", "commit", "last"].includes(name));
  return `${node.name}, ${look(node)[1] || stateNames[node.process]}, ` + claims.map(([name, value]) => `${name} ${value}`).join(", ");
}

// ---- Messages on their way

// A family of messages has a shape and a colour; answers are hollow.
const shapes = ["M5 0A5 5 0 1 1-5 0A5 5 0 1 1 5 0Z", "M-5-5H5V5H-5Z", "M0-6.5L6 5H-6Z", "M0-7L7 0L0 7L-7 0Z",
  "M-2-6H2V-2H6V2H2V6H-2V2H-6V-2H-2Z", "M-6-3H6V3H-6Z"];
const crossed = "M-5-5L5 5M5-5L-5 5";
const paths = new Map([...shapes, crossed].map(shape => [shape, new Path2D(shape)]));
const colors = ["--ordinary", "--vote", "--third", "--fourth"];
const families = ["append", "vote", "preVote", "snapshot"];
const kinds = new Map();  // those seen so far: what the legend shows
const answering = /(Reply|Response|Answer|Ack)$/i;
let flights = [], palette = {}, frame = 0;
const lately = new Map();  // when a message of that kind was last drawn on that link, and its beat
const isFree = new Map();  // when the next one may leave on that link without hiding the one before

function signOf(kind) {
  if (!kinds.has(kind)) {
    const family = kind.replace(answering, "").replace(/Request$/i, "");
    if (!families.includes(family)) families.push(family);
    const place = families.indexOf(family);
    kinds.set(kind, { place, shape: shapes[place % shapes.length], color: colors[place % colors.length], isHollow: answering.test(kind) });
    if (kinds.size <= 12) showLegend();
  }
  return kinds.get(kind);
}

// Whether to draw one of many: what is new soon, what goes on and on, such as heartbeats, every two seconds. All links
// keep the same beat, so that nothing needs to be drawn between.
function isDue(key, milliseconds) {
  const last = lately.get(key) ?? { milliseconds: -1e9, beat: 500 };
  if (Math.floor(milliseconds / last.beat) === Math.floor(last.milliseconds / last.beat)) return false;
  lately.set(key, { milliseconds, beat: milliseconds - last.milliseconds > 4000 ? 500 : Math.min(2000, last.beat * 2) });
  return true;
}

// Messages are drawn much slower than they are.
function launch(messages) {
  if (document.hidden) return;
  const now = performance.now();
  for (const { milliseconds, from, to, kind, fate, delayMilliseconds } of messages) {
    if (state.milliseconds - milliseconds > 600 || flights.length > 80) continue;
    if (!isDue([from, to, kind, fate].join(), milliseconds)) continue;
    const sign = signOf(kind), duration = isStill.matches ? 2500 : 450 + Math.min(delayMilliseconds ?? 0, 2000);
    // An answer leaves when its question has arrived on the picture.
    const earliest = now + 300 - (state.milliseconds - milliseconds) + (sign.isHollow ? duration : 0);
    const link = [from, to].join(), start = isStill.matches ? now : Math.max(earliest, isFree.get(link) ?? 0);
    if (start > earliest + 1000) continue;
    isFree.set(link, start + 150);
    flights.push({ from, to, fate, sign, start, duration });
  }
  if (lately.size > 5000) lately.clear();
  if (isStill.matches) drawMessages(now); else frame ||= requestAnimationFrame(animate);
}

// 30 pictures a second are enough, and none where nothing moves.
function animate(now) {
  frame = 0;
  drawMessages(now);
  if (flights.length && !isStill.matches) frame = setTimeout(() => { frame = requestAnimationFrame(animate); }, 28);
}

function drawMessages(now) {
  const canvas = find("messages"), pen = canvas.getContext("2d"), scale = canvas.width / width;
  pen.setTransform(1, 0, 0, 1, 0, 0);
  pen.clearRect(0, 0, canvas.width, canvas.height);
  flights = flights.filter(flight => now < flight.start + flight.duration + (flight.fate === "delivered" ? 0 : 350));
  for (const flight of flights) if (now >= flight.start) drawMessage(pen, scale, flight, (now - flight.start) / flight.duration);
}

function drawMessage(pen, scale, { from, to, fate, sign }, progress) {
  const [a, b] = [placeOf(from), placeOf(to)];
  if (!a || !b) return;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1, [alongX, alongY] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const begin = radius + 7, way = Math.max(0, length - 2 * begin);
  const barrier = cuts.find(x => (x - a.x) * (x - b.x) < 0);
  const end = fate === "delivered" || fate === "unheard" ? way
    : fate === "cut" && barrier ? (barrier - a.x) / alongX - begin : way / 2;
  const isOver = fate !== "delivered" && (progress >= 1 || isStill.matches);
  const gone = begin + (isOver ? end : end * (isStill.matches ? 0.3 : Math.min(1, progress)));
  // Each direction keeps to its right.
  pen.setTransform(scale, 0, 0, scale, scale * (a.x + alongX * gone - alongY * 5), scale * (a.y + alongY * gone + alongX * 5));
  pen.lineWidth = isOver ? 2.5 : 1.8;
  pen.strokeStyle = palette[isOver ? "--broken" : sign.color];
  pen.fillStyle = palette[sign.isHollow ? "--paper" : sign.color];
  if (!isOver) pen.fill(paths.get(sign.shape));
  pen.stroke(paths.get(isOver ? crossed : sign.shape));
}

function showLegend() {
  const signs = [...kinds].slice(0, 12).sort(([, a], [, b]) => a.place - b.place || a.isHollow - b.isHollow)
    .map(([kind, sign]) => [clipped(kind, 24), sign]);
  signs.push([t("not delivered"), { shape: crossed, color: "--broken", isHollow: true }]);
  each(find("legend"), signs, ([kind]) => kind, ([kind, { shape, color, isHollow }]) => make("li", {},
    make("svg", { viewBox: "-8 -8 16 16", "aria-hidden": "true" },
      make("path", { d: shape, fill: isHollow ? "none" : `var(${color})`, stroke: `var(${color})`, "stroke-width": 2 })),
    make("bdi", {}, kind)), () => {});
}

function readColors() {
  const style = getComputedStyle(document.documentElement);
  palette = Object.fromEntries([...colors, "--broken", "--paper"].map(name => [name, style.getPropertyValue(name)]));
}

function measure() {
  const stage = find("stage"), canvas = find("messages"), density = Math.min(2, window.devicePixelRatio || 1);
  [width, height] = [stage.clientWidth, stage.clientHeight];
  [canvas.width, canvas.height] = [width * density, height * density];
  if (state) show();
}

// ---- Moving nodes apart

// The group that the dragged node is over, if any; one that is half out is out.
const aim = () => islands.find(({ x, y, width, height }) =>
  Math.abs(drag.x - x - width / 2) < width / 2 - radius * 0.6 && Math.abs(drag.y - y - height / 2) < height / 2 - radius * 0.6);

// Puts a node into the group at `place`, or into a new one there.
async function regroup(id, place, isNew) {
  const next = groups().map(group => group.filter(other => other !== id));
  if (isNew) next.splice(place, 0, [id]); else next[place].push(id);
  const rest = next.filter(group => group.length).map(group => group.sort((a, b) => a - b));
  if (written(rest) === written(groups())) return;
  await control(rest.length > 1 ? { action: "partition", groups: rest } : { action: "heal" });
}

// Beyond the last group there is room for a new one.
function step(id, by) {
  const next = placeOfSide(id) + by;
  if (groups()[next]) return regroup(id, next, false);
  return regroup(id, by < 0 ? 0 : groups().length, true);
}

function grab(event) {
  const group = event.target.closest(".node");
  if (!group || !state || event.button) return;
  const id = Number(group.dataset.node), { x, y } = places.get(id);
  choose(id);
  group.setPointerCapture(event.pointerId);
  drag = { id, x, y, startX: event.clientX - x, startY: event.clientY - y, hasMoved: false };
}

function pull(event) {
  if (!drag || drag.isDropped) return;
  const [x, y] = [event.clientX - drag.startX, event.clientY - drag.startY];
  const home = places.get(drag.id);
  drag.hasMoved ||= Math.hypot(x - home.x, y - home.y) > 6;
  if (!drag.hasMoved) return;
  drag.x = Math.min(Math.max(x, 10), width - 10);
  drag.y = Math.min(Math.max(y, 10), height - 10);
  drawPicture();
}

async function drop() {
  if (!drag || drag.isDropped) return;
  drag.isDropped = true;  // it stays where it was dropped until the server has answered
  if (drag.hasMoved) {
    const island = aim();
    const before = islands.filter(({ x, width }) => x + width / 2 < drag.x).length;
    await (island ? regroup(drag.id, islands.indexOf(island), false) : regroup(drag.id, before, true));
  }
  letGo();
}

function letGo() {
  drag = null;
  if (state) show();
}

function choose(id) {
  chosen = id;
  find("asked").value = id;
  showTable();
}

// ---- The nodes in words, with what can be done to them

function createRow(node) {
  const button = name => make("button", { type: "button", class: name });
  return make("tr", { "data-node": node.id },
    make("td", {}, make("b"), make("small", { class: "where" })), make("td", { class: "state" }), make("td"), make("td"),
    make("td", {}, button("kill"), " ", button("pause"), " ", button("move")));
}

function updateRow(row, node) {
  const [className, says] = look(node), { term, commit, last } = node.fields, [name, status, newest, log] = row.children;
  const [kill, pause, move] = row.querySelectorAll("button");
  const isDown = node.process === "down", isPaused = node.process === "paused";
  mark(row, { class: className + (node.id === chosen ? " chosen" : "") });
  write(name.firstChild, clipped(node.name, 12));
  write(name.lastChild, [node.port ? ":" + node.port : "", node.pid ? "pid " + node.pid : ""].filter(Boolean).join(" "));
  write(status, says || stateNames[node.process]);
  write(newest, String(term ?? ""));
  // The catalog translates "{0} of {1}" as a possessive, so this count needs another template.
  write(log, last == null ? Object.entries(node.fields).map(([name, value]) => `${name} ${value}`).join(", ") : t("{1} of {0}", last, commit));
  label(kill, isDown ? t("Restart") : t("Kill"), node);
  label(pause, isPaused ? t("Resume") : t("Pause"), node);
  label(move, "⇄", node, state.groups.length > 1 ? t("Move {0} to the other side", node.name) : t("Isolate {0}", node.name));
  pause.disabled = isDown;
}

function label(button, text, node, title = `${text} ${node.name}`) {
  write(button, text);
  mark(button, { "aria-label": title, title });
}

const doing = {
  kill: node => ({ action: node.process === "down" ? "restart" : "kill", node: node.id }),
  pause: node => ({ action: node.process === "paused" ? "resume" : "pause", node: node.id }),
};

function press(event) {
  const button = event.target.closest("button");
  // The second click of a double click would undo the first.
  if (!button || event.detail > 1) return;
  const node = nodeOf(Number(button.closest("tr").dataset.node));
  if (doing[button.className]) return control(doing[button.className](node));
  if (state.groups.length > 1) regroup(node.id, (placeOfSide(node.id) + 1) % groups().length, false); else step(node.id, 1);
}

function type(event) {
  const group = event.target.closest(".node");
  if (!group || !state || event.ctrlKey || event.metaKey || event.altKey) return;
  const node = nodeOf(Number(group.dataset.node));
  const keys = {
    ArrowLeft: () => step(node.id, -1), ArrowRight: () => step(node.id, 1),
    k: () => control({ action: "kill", node: node.id }), r: () => control({ action: "restart", node: node.id }),
    p: () => control(doing.pause(node)), Enter: () => choose(node.id), " ": () => choose(node.id),
  };
  if (!keys[event.key] || event.repeat) return;
  event.preventDefault();
  keys[event.key]();
}

// ---- The key-value store

const methods = { get: "GET", put: "PUT", append: "POST", delete: "DELETE" };
const contexts = new Map();  // by key what was read of it last, which a write then takes the place of
let asks = 0;

async function ask(event) {
  event.preventDefault();
  const form = event.target, node = Number(form.node.value), key = form.key.value;
  // Enter in the value's box writes it; elsewhere the first button counts, which only reads.
  const action = document.activeElement === form.elements.value ? "put" : event.submitter.value;
  const number = ++asks, begun = performance.now();
  const answer = text => { if (number === asks) find("answer").replaceChildren(...text); };
  if (/^\.\.?$/.test(key)) return answer([t("A browser cannot request the key “.” or “..”. Use curl --path-as-is.")]);
  answer([t("Sending to n{0} …", node)]);
  const headers = { "X-Lab-Token": token };
  if (action !== "get" && contexts.has(key)) headers["X-Lab-Context"] = contexts.get(key);
  try {
    const response = await fetch(`_lab/nodes/${node}/kv/${encodeURIComponent(key.toWellFormed?.() ?? key)}`, {
      method: methods[action], headers, cache: "no-store", signal: AbortSignal.timeout(30000),
      body: action === "put" || action === "append" ? form.elements.value.value : undefined,
    });
    const context = response.headers.get("X-Lab-Context");
    if (context) contexts.set(key, context);
    const text = await response.text(), took = performance.now() - begun;
    const last = Number(response.url.match(/\/_lab\/nodes\/(\d+)\//)?.[1] ?? node);
    const way = last === node ? "" : t("n{0} is not the leader and redirected the request to n{1}.", node, last) + " ";
    answer([way, make("b", {}, `n${last}: `), ...explain(action, response.status, text, last), ` (${took.toFixed(0)} ms)`]);
  } catch {
    answer([t("No reply from n{0}.", node), " ", action === "get" ? "" : t("The write may or may not have taken effect. Read the key before you retry.")]);
  }
  poll();
}

function explain(action, status, text, node) {
  if (status === 200) return ["“", make("bdi", {}, clipped(text, 2000)), "”"];
  if (status === 204) return [state.writeConfirmation];
  if (status === 404) return [t("key not found.")];
  if (status === 300) {
    const siblings = JSON.parse(text).siblings.flatMap(value => ["“", make("bdi", {}, clipped(value, 600)), "” "]);
    return [t("siblings from concurrent writes:"), " ", ...siblings, t("Your next write replaces all of them.")];
  }
  if (status === 503 && hasRoles()) return [t("this node is not the leader and knows of no leader. The request had no effect. Retry, or use a node on the majority side.")];
  if (status === 504) {
    return [t("the node accepted the request, but the outcome is unknown."), " ", action === "get" ? t("Try again.")
      : t("The write may have taken effect, or may do so later.") + " "
        + (action === "append" ? t("Read the key before you retry, or the value may be appended twice.") : t("Read the key before you retry."))];
  }
  if (!isRunning(node)) return [t("the node is {0} and cannot reply.", stateNames[nodeOf(node)?.process] ?? t("gone"))];
  let error = text;
  try { error = JSON.parse(text).error ?? text; } catch { /* then it is the text */ }
  return [t("status {0}:", status), " ", make("bdi", {}, clipped(error, 600))];
}

// ---- Events and history

function take(news, isFirst) {
  if (!news.length) return;
  events.unshift(...news.toReversed());
  events.length = Math.min(events.length, 200);
  // Who leads is said by the headline.
  if (!isFirst) for (const event of news) if (event.kind !== "status") speak(event.text);
  each(find("events"), events, event => event.number,
    event => make("li", { class: event.kind }, make("time", {}, moment(event.milliseconds)), make("span", {}, clipped(event.text, 400))), () => {});
}

const verdicts = { holds: t("✓ holds"), violated: t("✘ violated"), undecided: t("? undecided"), none: "" };
let shownHistory = "";

function showHistory({ operations, open, verdict, text, recent }) {
  const signature = [state.run, operations, open, verdict, text].join();
  if (signature === shownHistory) return;
  shownHistory = signature;
  if (verdict === "violated" && find("verdict").className !== verdict) speak(t("The client history violates a guarantee: {0}", text));
  write(find("verdict"), verdicts[verdict] ?? verdict);
  find("verdict").className = verdict;
  write(find("judgement"), clipped(text, 2000));
  const cells = entry => [moment(entry.milliseconds), "n" + entry.node, clipped(entry.request), clipped(entry.answer ?? "…"),
    entry.tookMilliseconds == null ? "…" : entry.tookMilliseconds.toFixed(1) + " ms"];
  each(document.querySelector("#history tbody"), recent.toReversed(), entry => entry.number,
    () => make("tr", {}, ...Array.from({ length: 5 }, () => make("td"))),
    (row, entry) => cells(entry).forEach((text, place) => write(row.children[place], text)));
}

// ---- All of it

function drawPicture() {
  drawNetwork();
  each(layers.nodes, state.nodes, node => node.id, createNode, drawNode);
}

function showTable() {
  if (!state) return;
  each(document.querySelector("#nodes tbody"), state.nodes, node => node.id, createRow, updateRow);
  each(find("troubles"), state.nodes.filter(node => node.trouble), node => node.id, () => make("li"),
    (item, node) => write(item, t("{0} exited unexpectedly: {1}", node.name, clipped(node.trouble, 1000))));
}

function showHeader() {
  const [words, mood] = headline(), found = remarks();
  if (find("headline").textContent !== words) speak(words);
  write(find("headline"), words);
  find("header").className = mood === "good" && found.some(([kind]) => kind === "bad") ? "warned" : mood;
  if (state.history.verdict === "violated") find("header").className = "bad";
  each(find("remarks"), found, ([, text]) => text, ([kind, text]) => make("li", { class: kind }, text), () => {});
  write(find("title"), clipped(state.title));
  write(find("place"), ` · ${state.week} · ` + t("{0} nodes · {1} messages per second", state.nodes.length, state.messagesASecond));
}

function showTools() {
  const ids = state.nodes.map(node => node.id), half = Math.floor(ids.length / 2);
  write(find("split"), t("Split {0}", written([ids.slice(0, half), ids.slice(half)])));
  find("split").disabled = half === 0;
  find("cut-leader").hidden = !hasRoles();
  find("cut-leader").disabled = !claimants().length;
  find("heal").disabled = !state.groups.length && !state.links.length;
  find("store").hidden = !state.pageOperations.length;
  document.querySelector("#request [value=append]").hidden = !state.pageOperations.includes("append");
  write(find("term-heading"), hasRoles() ? t("Term") : "");
  write(find("log-heading"), hasRoles() ? t("Committed") : t("Reported state"));
  write(find("links"), allPairs().filter(pair => harmOf(...pair)).map(([a, b]) => `n${a}–n${b}: ${harmOf(a, b)}`).join("; "));
  for (const select of document.querySelectorAll("select")) {
    if (select.options.length === ids.length) continue;
    select.replaceChildren(...ids.map(id => make("option", { value: id }, "n" + id)));
    if (select.name === "to") select.selectedIndex = 1;
  }
}

function show() {
  if (!drag) arrange();  // nothing moves away under a finger
  showHeader();
  showTools();
  showTable();
  drawPicture();
  showHistory(state.history);
}

function onSubmit(id, change) {
  find(id).addEventListener("submit", event => {
    event.preventDefault();
    control(change(event.target.elements));
  });
}

find("split").addEventListener("click", () => {
  const ids = state.nodes.map(node => node.id), half = Math.floor(ids.length / 2);
  control({ action: "partition", groups: [ids.slice(0, half), ids.slice(half)] });
});
find("cut-leader").addEventListener("click", () => {
  const [leader] = claimants();
  if (leader) control({ action: "partition", groups: [[leader.id], state.nodes.map(node => node.id).filter(id => id !== leader.id)] });
});
find("heal").addEventListener("click", () => control({ action: "heal" }));
onSubmit("slow", ({ node, delay }) => ({ action: "slow", node: Number(node.value), delayMilliseconds: Number(delay.value) }));
onSubmit("drop", ({ from, to, loss }) => ({ action: "drop", from: Number(from.value), to: Number(to.value), lossPercent: Number(loss.value) }));
find("request").addEventListener("submit", ask);
find("asked").addEventListener("change", event => choose(Number(event.target.value)));
find("nodes").addEventListener("click", press);
find("picture").addEventListener("keydown", type);
find("picture").addEventListener("pointerdown", grab);
find("picture").addEventListener("pointermove", pull);
find("picture").addEventListener("pointerup", drop);
find("picture").addEventListener("pointercancel", letGo);
document.addEventListener("visibilitychange", () => { if (!document.hidden) poll(); });
window.matchMedia("(prefers-color-scheme: dark)").addEventListener("change", readColors);
new ResizeObserver(measure).observe(find("stage"));
readColors();
showLegend();
poll();
})();

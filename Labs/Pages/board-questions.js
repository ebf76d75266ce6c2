"use strict";
// What assistants do with a raised hand: take it, read what was shared, and reply. board.js passes its helpers.
// A participant's text reaches the page only as text nodes. The diagram is the server's page, in a frame without access to this one.
function makeQuestions({ find, t, make, update, write, request, refresh }) {
const dialog = find("question");
const drafts = new Map();
let people = [];
// The question in the dialog: its student, the version of the shared work that is loaded, and its sources.
let current;

find("assistant").value = localStorage.getItem("assistant") ?? "";
find("assistant").addEventListener("input", event => localStorage.setItem("assistant", event.target.value));

async function send(path, method, student, body) {
  const response = await request(`${path}?student=${encodeURIComponent(student)}`, method, body, 30000);
  if (!response.ok) throw response;
  return response;
}

function button(action, label, person) {
  const element = make("button", "", label);
  Object.assign(element.dataset, { action, student: person.id });
  return element;
}

function status(person) {
  if (!person.assistant) return "";
  return make("small", "assistant", person.isAnswered ? t("taken by {0}, answered", person.assistant) : t("taken by {0}", person.assistant));
}

function actions(person) {
  return make("div", "actions", button("helped", t("Helped"), person),
    person.assistant ? button("release", t("Give back"), person) : button("take", t("Take it"), person),
    button("open", person.sharedMilliseconds ? t("View and reply") : t("Write a reply"), person), status(person));
}

function ownFirst(participants) {
  const name = find("assistant").value.trim();
  return participants.toSorted((one, other) => (other.assistant === name) - (one.assistant === name));
}

function showFile() {
  const lines = (current.sources[find("files").value] ?? "").replace(/\n$/, "").split("\n");
  find("code").replaceChildren(...lines.map(line => make("span", "", line + "\n")));
  find("code").scrollTop = 0;
}

function showReplies(replies) {
  const time = reply => new Date(reply.sentMilliseconds).toLocaleString(document.documentElement.lang, { dateStyle: "short", timeStyle: "short" });
  update(find("replies"), replies.slice(-3).map(reply => make("li", "", make("small", "", make("bdi", "", reply.assistant), " · " + time(reply)), reply.text)));
}

function showWork({ screen, sources, isEdited }) {
  const paths = Object.keys(sources).sort();
  current.sources = sources;
  find("shared").hidden = paths.length === 0;
  find("unshared").hidden = paths.length > 0;
  find("edited").hidden = !isEdited;
  write("screen", screen ?? t("No failure was shared."));
  // The verdict is at the end.
  find("screen").scrollTop = find("screen").scrollHeight;
  find("files").replaceChildren(...paths.map(path => new Option(path, path)));
  find("files").value = paths.toSorted((one, other) => sources[other].length - sources[one].length)[0];
  showFile();
}

async function drawing(student) {
  try {
    const { page } = await (await send("shared-diagram", "GET", student)).json();
    return Object.assign(make("iframe"), { sandbox: "allow-scripts", title: t("Diagram of the run"), srcdoc: page });
  } catch {
    return make("p", "failed", t("The diagram could not be drawn."));
  }
}

async function load(person) {
  const loading = current = { student: person.id, version: person.sharedMilliseconds, sources: {} };
  find("shared").hidden = find("unshared").hidden = true;
  for (const id of ["drawing", "replies", "problem"]) find(id).replaceChildren();
  try {
    const details = await (await send("shared", "GET", person.id)).json();
    if (current !== loading) return;
    showWork(details);
    showReplies(details.replies);
    const diagram = details.hasDiagram ? await drawing(person.id) : "";
    if (current === loading) find("drawing").append(diagram);
  } catch {
    if (current === loading) write("problem", t("That did not reach the server. Try again."));
  }
}

// Keeps the dialog up to date with the board's rows.
function follow(participants) {
  people = participants;
  const person = dialog.open && people.find(person => person.id === current.student);
  if (!person) return;
  write("asker", [person.name || person.id, person.stage].filter(Boolean).join(" · "));
  const state = person.state === "asking" ? status(person) : make("small", "", t("Their hand is down."));
  update(find("asked"), [person.question && make("q", "", make("bdi", "", person.question)), state].filter(Boolean));
  if (person.sharedMilliseconds !== current.version) load(person);
}

const handlers = {
  helped: student => send("helped", "POST", student),
  take: student => send("assistant", "PUT", student, { assistant: find("assistant").value }),
  release: student => send("assistant", "DELETE", student),
  open(student) {
    find("reply").value = drafts.get(student) ?? "";
    dialog.showModal();
    load(people.find(person => person.id === student));
    follow(people);
  },
};

find("rows").addEventListener("click", async event => {
  const { action, student } = event.target.dataset;
  const needsName = action === "take" || action === "open";
  if (!action || (needsName && !find("assistant").reportValidity())) return;
  write("outcome", "");
  try {
    await handlers[action](student);
  } catch (error) {
    write("outcome", error.status === 409 ? t("That question is already taken or closed.") : t("That did not reach the server. Try again."));
  }
  refresh();
});

find("answer").addEventListener("submit", async event => {
  event.preventDefault();
  const { student } = current;
  if (!find("reply").value.trim()) return;
  event.submitter.disabled = true;
  write("problem", "");
  try {
    await send("reply", "POST", student, { assistant: find("assistant").value, text: find("reply").value });
  } catch {
    return write("problem", t("That did not reach the server. Try again."));
  } finally {
    event.submitter.disabled = false;
  }
  drafts.delete(student);
  if (current.student === student) find("reply").value = "";
  const { replies } = await (await send("shared", "GET", student)).json();
  if (current.student === student) showReplies(replies);
});

find("reply").addEventListener("input", event => drafts.set(current.student, event.target.value));
find("files").addEventListener("change", showFile);
find("close").addEventListener("click", () => dialog.close());
return { actions, follow, ownFirst };
}

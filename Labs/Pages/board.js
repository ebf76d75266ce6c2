"use strict";
(() => {
// Names and questions reach the page only as text nodes, never as markup.
const find = id => document.getElementById(id);
const translations = new Map(Object.entries(JSON.parse(find("translations").textContent)));
const isProjector = document.body.classList.contains("projector");
const pollMilliseconds = 1000;

// A message in the board's language, with the values in place of {0}, {1} and so on.
function t(text, ...values) {
  return (translations.get(text) ?? text).replace(/\{(\d+)\}/g, (placeholder, index) => values[index] ?? placeholder);
}

const stateNames = {
  asking: t("asking"), stuck: t("stuck"), working: t("working"), away: t("away"), done: t("finished"), notJoined: t("not joined"),
};

// The token leaves the address bar, where the room could read it, and stays with this tab.
function token() {
  if (location.hash.length > 1) {
    sessionStorage.setItem(location.pathname, location.hash.slice(1));
    history.replaceState(null, "", location.pathname);
  }
  return sessionStorage.getItem(location.pathname);
}

// The path is relative, because a reverse proxy may serve the page below a prefix.
function request(path, method, body, timeout = 5000) {
  return fetch("api/" + path, { method, body: JSON.stringify(body), headers: { Authorization: "Bearer " + token() }, signal: AbortSignal.timeout(timeout) });
}

function make(name, className, ...children) {
  const element = document.createElement(name);
  if (className) element.className = className;
  element.append(...children.filter(child => child !== undefined && child !== ""));
  return element;
}

// Replaces only the children that differ, so that focus, a selection and a click in progress survive.
function update(parent, children) {
  children.forEach((child, index) => {
    const old = parent.children[index];
    if (!old) parent.append(child); else if (!old.isEqualNode(child)) old.replaceWith(child);
  });
  while (parent.children.length > children.length) parent.lastChild.remove();
}

function write(id, text) {
  if (find(id).textContent !== text) find(id).textContent = text;
}

function duration(seconds) {
  if (seconds === undefined) return "";
  const minutes = Math.floor(seconds / 60);
  return minutes < 1 ? t("< 1 min") : minutes < 60 ? t("{0} min", minutes) : t("{0} h {1} min", Math.floor(minutes / 60), minutes % 60);
}

// The requirements mark code with backticks.
function prose(text) {
  return text.split("`").map((part, index) => index % 2 ? make("code", "", part) : part);
}

function stateCell(person) {
  return make("td", "", stateNames[person.state], person.state === "asking" ? make("small", "", duration(person.waitingSeconds)) : "");
}

function problemCell(person) {
  const cell = make("td", "", person.question ? make("q", "", make("bdi", "", person.question)) : "");
  if (!person.problem) {
    if (person.idleSeconds === undefined && person.state !== "notJoined") cell.append(t("no test run yet"));
    return cell;
  }
  cell.append(person.problem.title, " ", person.scenario ? make("code", "", person.scenario) : "");
  if (!person.problem.rule) return cell;
  if (["asking", "stuck"].includes(person.state)) cell.append(make("small", "", ...prose(person.problem.rule)));
  else cell.title = person.problem.rule;
  return cell;
}

function row(person) {
  const details = [person.name && person.id, person.programmingLanguage].filter(Boolean).join(" · ");
  const problem = problemCell(person);
  if (person.state === "asking") problem.append(questions.actions(person));
  return make("tr", person.state + (person.assistant ? " taken" : ""),
    stateCell(person),
    make("td", "", make("bdi", "name", person.name || person.id), make("small", "", details)),
    make("td", "", person.stage, make("small", "", person.stageTitle), person.step ? make("small", "", t("step {0} of {1}", person.step, person.stepCount)) : ""),
    problem,
    make("td", "number", duration(person.problemSeconds), person.problemRuns > 1 ? make("small", "", t("{0} runs", person.problemRuns)) : ""),
    make("td", "number", person.idleSeconds === undefined ? "" : t("{0} ago", duration(person.idleSeconds))),
    make("td", "number", person.hints || ""),
    make("td", "number", person.submissions || ""));
}

function stageItem(stage, joined) {
  const bars = ["done", "working"].map(kind => {
    const bar = make("span", kind);
    bar.style.width = `${100 * stage[kind] / Math.max(1, joined)}%`;
    return bar;
  });
  return make("li", "", make("strong", "", stage.id), " " + stage.title, make("span", "track", ...bars),
    make("small", "", t("{0} passed, {1} working on it", stage.done, stage.working)));
}

function problemItem({ problem, stages, count }) {
  return make("li", "", make("strong", "", problem.title),
    make("small", "", count === 1 ? t("1 participant in {0}", stages.join(", ")) : t("{0} participants in {1}", count, stages.join(", "))),
    problem.rule ? make("small", "rule", ...prose(problem.rule)) : "");
}

function show({ room, participants = [], warnings = [], ungraded }) {
  document.title = (room.raisedHands ? `(${room.raisedHands}) ` : "") + room.course;
  write("course", room.course);
  const counts = [t("{0} joined", room.joined), t("{0} waiting for help", room.raisedHands), t("{0} handed in", room.handedIn)];
  write("counts", counts.concat(ungraded ? [t("{0} to grade", ungraded)] : []).join(" · "));
  update(find("warnings"), warnings.map(warning => make("li", "", warning)));
  update(find("rows"), questions.ownFirst(participants).map(row));
  questions.follow(participants);
  find("stages").classList.toggle("many", room.stages.length > 5);
  update(find("stages"), room.stages.length ? room.stages.map(stage => stageItem(stage, room.joined)) : [make("li", "", t("Nobody has started yet."))]);
  update(find("problems"), room.commonProblems.length ? room.commonProblems.map(problemItem) : [make("li", "", t("None right now."))]);
}

async function refresh() {
  const main = document.querySelector("main");
  let problem = "";
  try {
    const response = token() && await request(isProjector ? "room" : "board", "GET");
    if (!response || response.status === 401) {
      main.hidden = true;
      problem = t("Open the whole address that lab serve printed.");
    } else {
      if (!response.ok) throw new Error(response.statusText);
      show(await response.json());
      main.hidden = false;
    }
  } catch {
    problem = t("The server does not answer, so this page is out of date. It keeps trying.");
  }
  write("connection", problem);
  main.classList.toggle("stale", problem !== "");
}

const questions = makeQuestions({ find, t, make, update, write, request, refresh });

(function poll() {
  refresh().then(() => setTimeout(poll, pollMilliseconds));
})();
})();

"use strict";
// Shows what is inside the nodes at an event: logs, stored properties, disks, and the history of the blamed data.
// Every text reaches the page by textContent alone.
function nodeContents(picture, { t, element, jumpButton, milliseconds, roleNames }) {
  const { events, violation } = picture;
  const maxEntries = 12, maxRows = 300;
  const styled = (node, className) => Object.assign(node, { className });

  function contentsAfter(node, last) {
    const start = picture.nodesAtStart.find(state => state.node === node) ?? {};
    const contents = {
      isUp: start.isUp ?? false, status: new Map(Object.entries(start.status ?? {})),
      fields: new Map(Object.entries(start.fields ?? {})), disk: new Map(Object.entries(start.disk ?? {})),
      first: start.log?.first ?? 1, terms: start.log?.terms ?? [],
    };
    for (let id = 0; id <= last; id++) {
      const event = events[id];
      if (event.node !== node) continue;
      if (event.kind === "start" || event.kind === "crash") contents.isUp = event.kind === "start";
      for (const change of event.changes) contents.status.set(change.field, change.after);
      for (const part of ["fields", "disk"]) {
        for (const { path, after } of event[part] ?? []) {
          if (after == null) contents[part].delete(path); else contents[part].set(path, after);
        }
      }
      if (!event.logEdit) continue;
      const kept = event.logEdit.first - contents.first;
      // After a gap, which only a snapshot explains, the log starts over.
      if (kept < 0 || kept > contents.terms.length) Object.assign(contents, event.logEdit);
      else contents.terms = contents.terms.slice(0, kept).concat(event.logEdit.terms);
    }
    return contents;
  }

  // All logs side by side, as in Figure 8 of the Raft paper.
  function logs(event) {
    if (!picture.roles.length) return [];
    const nodes = Array.from({ length: picture.facts.nodeCount }, (_, at) => contentsAfter(at + 1, event.id));
    const last = Math.max(0, ...nodes.filter(node => node.terms.length).map(node => node.first + node.terms.length - 1));
    if (last < 1) return [];
    const end = Math.min(last, Math.max(maxEntries, (violation.index ?? last) + maxEntries / 2));
    const count = Math.min(maxEntries, end);
    const indices = Array.from({ length: count }, (_, at) => end - count + 1 + at);
    const head = indices.map(index => styled(element("th", String(index)), index === violation.index ? "blamed" : ""));
    const rows = nodes.map((node, at) => {
      const [commit, snapshot] = ["commit", "snapshot"].map(field => Number(node.status.get(field) ?? 0));
      const cells = indices.map(index => {
        const term = node.terms[index - node.first];
        if (index <= snapshot) return styled(element("td", "s"), "entry committed");
        if (term === undefined) return element("td");
        return styled(element("td", String(term)), `entry term${Math.abs(term) % 6}${index <= commit ? " committed" : ""}`);
      });
      const role = node.isUp
        ? t("{0}, term {1}", roleNames.get(node.status.get("role") ?? "follower") ?? "", node.status.get("term") ?? 0) : t("down");
      const row = element("tr", "", element("th", "n" + (at + 1)), ...cells, styled(element("td", role), "role"));
      return styled(row, at + 1 === event.node ? "current" : "");
    });
    const table = element("table", "", element("tr", "", element("th"), ...head), ...rows);
    return [
      element("h3", t("Logs after this event")), styled(element("div", "", table), "logs"),
      styled(element("p", t("Each cell is an entry's term. A thick border means committed; s is in the snapshot.")), "hint"),
    ];
  }

  const changesOf = (event, part) => event.boot === 1 ? [] : event[part] ?? [];
  function changeText({ path, before, after }) {
    if (after == null) return "− " + path;
    return before == null ? "+ " + path + (after && ": " + after) : `${path}: ${before} → ${after}`;
  }
  const listing = (id, lines) => Object.assign(element("pre", lines.slice(0, maxRows).join("\n")
    + (lines.length > maxRows ? "\n" + t("… and {0} more", lines.length - maxRows) : "")), { id });

  // What the event's handler printed and changed.
  function handler(event) {
    const sections = [
      ["prints", t("Printed"), event.prints ?? []],
      ["changed-fields", t("Fields that changed"), changesOf(event, "fields").map(changeText)],
      ["changed-disk", t("Changes on the disk"), changesOf(event, "disk").map(changeText)],
    ];
    return sections.flatMap(([id, title, lines]) => lines.length ? [element("h3", title), listing(id, lines)] : []);
  }

  // Sections stay open or closed while the reader moves between events.
  const closed = new Set();
  function section(name, title, body) {
    const details = element("details", "", element("summary", title), body);
    details.open = !closed.has(name);
    details.addEventListener("toggle", () => { if (details.open) closed.delete(name); else closed.add(name); });
    return details;
  }

  const order = new Intl.Collator("en", { numeric: true });
  function state(event) {
    const contents = contentsAfter(event.node, event.id);
    if (!contents.fields.size) return [];
    const lines = values => [...values].sort((a, b) => order.compare(a[0], b[0])).map(([path, text]) => path + (text && ": " + text));
    const fields = section("fields", t("Fields of n{0}", event.node), listing("fields", lines(contents.fields)));
    const disk = section("disk", t("Disk of n{0}", event.node), listing("disk", contents.disk.size ? lines(contents.disk) : [t("empty")]));
    return contents.isUp ? [fields, disk] : [disk];
  }

  const subjects = violation.subjects ?? [];
  const escaped = subjects.map(subject => subject.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${escaped.join("|")})(?![\\p{L}\\p{N}])`, "u");
  const writes = !subjects.length ? [] : events.flatMap(event => {
    const [fields, disk] = ["fields", "disk"].map(part => changesOf(event, part).map(changeText).filter(text => pattern.test(text)));
    return (fields.length ? fields : disk).map(text => ({ event, text }));
  });
  function history(event) {
    const items = writes.filter(write => write.event.id <= event.id).slice(-40).map(({ event, text }) =>
      element("li", "", jumpButton(event.id, milliseconds(event.timeMicroseconds) + " n" + event.node), " ", element("code", text)));
    if (!items.length) return [];
    return [section("history", t("History of {0}", subjects.join(", ")), styled(element("ul", "", ...items), "writes"))];
  }

  return { logs, handler, history, state };
}

"use strict";
// Shows what is inside the nodes at an event: logs, stored properties, disks, and the history of a field or of the blamed data.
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
    if (after == null) return "− " + path + (before ? ": " + before : "");
    return before == null ? "+ " + path + (after && ": " + after) : `${path}: ${before} → ${after}`;
  }
  const listing = (id, lines) => Object.assign(element("pre", lines.slice(0, maxRows).join("\n")
    + (lines.length > maxRows ? "\n" + t("… and {0} more", lines.length - maxRows) : "")), { id });

  const placeOf = ({ source }) => source ? [" ", styled(element("span", source.split("/").pop()), "hint")] : [];
  const isWithin = (path, outer) => path === outer || path.startsWith(outer) && ".[{".includes(path[outer.length]);
  const eventButton = event => jumpButton(event.id, `@${event.id + 1} ${milliseconds(event.timeMicroseconds)} n${event.node}`);

  // Lists the events that changed a part of a node's fields or disk, and the node's restarts.
  function showHistory(node, part, path) {
    const items = events.filter(event => event.node === node).flatMap(event => {
      const changes = (event[part] ?? []).filter(change => isWithin(change.path, path));
      const isRestart = event.boot > 1;
      if (!changes.length && !isRestart) return [];
      const rows = changes.map(change => element("div", "", element("code", changeText(change)), ...placeOf(change)));
      const note = isRestart ? " " + t("restarts") + (changes.length ? "" : ": " + t("the same as before the crash")) : "";
      return [element("li", "", eventButton(event), note, ...rows)];
    });
    const panel = document.getElementById("field-history");
    const close = Object.assign(element("button", t("Close")), { type: "button", onclick: () => panel.replaceChildren() });
    const list = styled(element("ul", "", ...items), "writes");
    panel.replaceChildren(element("h2", t("History of {0}", `n${node}.${path}`) + " ", close), list);
    list.scrollTop = list.scrollHeight;
    panel.scrollIntoView({ block: "nearest" });
  }

  // A list of parts, each of which opens its history. A row has a `path`, its `text` with that path in it, and perhaps a `source`.
  function parts(id, node, part, rows) {
    const items = rows.slice(0, maxRows).map(row => {
      const start = row.text.indexOf(row.path);
      const button = Object.assign(element("button", row.path),
        { type: "button", title: t("Show its history"), onclick: () => showHistory(node, part, row.path) });
      return element("li", "", row.text.slice(0, start), button, row.text.slice(start + row.path.length), ...placeOf(row));
    });
    if (rows.length > maxRows) items.push(element("li", t("… and {0} more", rows.length - maxRows)));
    return Object.assign(element("ul", "", ...items), { id, className: "parts" });
  }

  // What the event's handler printed and changed.
  function handler(event) {
    const changed = (id, title, part) => {
      const rows = changesOf(event, part).map(change => ({ ...change, text: changeText(change) }));
      return rows.length ? [element("h3", title), parts(id, event.node, part, rows)] : [];
    };
    return [
      ...(event.prints ? [element("h3", t("Printed")), listing("prints", event.prints)] : []),
      ...changed("changed-fields", t("Fields that changed"), "fields"), ...changed("changed-disk", t("Changes on the disk"), "disk"),
    ];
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
    const list = part => parts(part, event.node, part, [...contents[part]].sort((a, b) => order.compare(a[0], b[0]))
      .map(([path, text]) => ({ path, text: path + (text && ": " + text) })));
    const fields = section("fields", t("Fields of n{0}", event.node), list("fields"));
    const disk = section("disk", t("Disk of n{0}", event.node), contents.disk.size ? list("disk") : listing("disk", [t("empty")]));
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
      element("li", "", eventButton(event), " ", element("code", text)));
    if (!items.length) return [];
    return [section("history", t("History of {0}", subjects.join(", ")), styled(element("ul", "", ...items), "writes"))];
  }

  return { logs, handler, history, state };
}

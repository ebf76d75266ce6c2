"use strict";
// Shows the student's lines that an event's handler ran, each value after its expression.
// Every text reaches the page by textContent alone.
function handlerCode(picture, { t, element }) {
  const maxRows = 400, maxDepth = 12;
  const styled = (node, className) => Object.assign(node, { className });

  function row({ statement: index, depth, values, result, raises }) {
    const statement = picture.statements[index];
    const code = element("code");
    statement.pieces.forEach((piece, at) => {
      code.append(piece);
      if (values[at]) code.append(styled(element("span", `«${values[at]}»`), "value"));
    });
    if (raises) code.append(" ", styled(element("span", "✘ " + result), "raised"));
    else if (result) code.append(" ", styled(element("span", "→ " + result), "value"));
    const isCall = statement.kind === "call";
    if (isCall) code.prepend(statement.file.split("/").pop() + ": ");
    code.style.marginLeft = 2 * Math.min(depth, maxDepth) + 2 * Math.min(isCall ? 0 : statement.indent + 1, maxDepth) + "ch";
    return styled(element("li", "", styled(element("span", String(statement.line)), "number"), code), isCall ? "call" : "");
  }

  return event => {
    const isOwn = event.node > (picture.facts.givenNodes?.length ?? 0);
    const handler = picture.events[event.continues ?? event.id];
    if (!picture.statements || !isOwn) return [];
    const title = element("h3", t("Your lines that ran, with their «values»"));
    if (!handler.lines) return [title, element("p", t("They are not in this file. lab replay --at {0} shows them.", event.id + 1))];
    const { rows, end } = handler.lines;
    const list = Object.assign(element("ol", "", ...rows.slice(0, maxRows).map(row)), { id: "code" });
    const isCut = rows.length > maxRows || end === "truncated";
    return [title, list, ...(isCut ? [element("p", t("The handler goes on. lab replay --at {0} shows more.", event.id + 1))] : [])];
  };
}

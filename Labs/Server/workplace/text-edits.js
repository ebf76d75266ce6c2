// Finds small edits between two texts, so that an editor's cursor and scroll position stay with the text around them.

/// Returns `{ start, end, text }` for each replacement, the last one first, so that no edit moves a later one.
export function editsBetween(before, after) {
  const linesOf = text => text.match(/[^\n]*\n|[^\n]+/g) ?? [];
  const edits = [];
  let offset = 0;
  for (const [old, replacement] of pairUp(linesOf(before), linesOf(after))) {
    // These are code points, because the editor cannot hold half of a surrogate pair.
    const [[head], [removed, added]] = trim([...old], [...replacement]);
    const start = offset + head.join("").length;
    if (old !== replacement) edits.push({ start, end: start + removed.join("").length, text: added.join("") });
    offset += old.length;
  }
  return edits.reverse();
}

/// Splits two lists of lines into pairs of texts that correspond to each other. This is patience diff, with one anchor at a time.
function pairUp(before, after) {
  const [head, [old, replacement], tail] = trim(before, after);
  const joined = pair => pair.map(lines => lines.join(""));
  return [joined(head), ...pairUpDifferent(old, replacement), joined(tail)];
}

function pairUpDifferent(before, after) {
  const [left, right] = [before, after].map(uniqueLines);
  const anchors = [...left.keys()].filter(line => right.has(line));
  if (anchors.length === 0) {
    return before.length === after.length ? before.map((line, index) => [line, after[index]]) : [[before.join(""), after.join("")]];
  }
  const anchor = anchors[anchors.length >> 1], i = left.get(anchor), j = right.get(anchor);
  return [...pairUp(before.slice(0, i), after.slice(0, j)), [anchor, anchor], ...pairUp(before.slice(i + 1), after.slice(j + 1))];
}

/// The index of each line that occurs once.
function uniqueLines(lines) {
  const indexes = new Map();
  lines.forEach((line, index) => indexes.set(line, indexes.has(line) ? -1 : index));
  return new Map([...indexes].filter(([, index]) => index >= 0));
}

/// Three pairs of lists: the common start, the different middle, and the common end.
function trim(before, after) {
  const shorter = Math.min(before.length, after.length);
  let head = 0, tail = 0;
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const parts = [list => list.slice(0, head), list => list.slice(head, list.length - tail), list => list.slice(list.length - tail)];
  return parts.map(part => [part(before), part(after)]);
}

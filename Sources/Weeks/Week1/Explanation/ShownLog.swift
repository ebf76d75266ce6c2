import Diagnosis
import LabKit
import Localization

/// A node's log as it shows it, to tell in words what changes.
struct ShownLog {
  private var first = 1
  private var marks: [LabKit.EntryMark] = []

  /// The log keeps its entries below `start` and then holds exactly `new`. Returns the change in words.
  mutating func change(from start: Int, _ new: [LabKit.EntryMark]) -> (text: Text, dropsEntries: Bool) {
    // A program may say that its log begins anywhere: no such number must trap.
    if marks.isEmpty || start < first || !(0...marks.count).contains(start &- first) {
      // Only a snapshot explains a gap, or a log that begins elsewhere.
      let lost: Text = marks.isEmpty ? "" : "discards \(Self.range(first, marks.count)); "
      first = start
      marks = new
      return (lost + (new.isEmpty ? "holds no entry" : "holds \(Self.words(start, new))"), false)
    }
    let kept = start - first
    let old = Array(marks[kept...])
    let same = zip(old, new).prefix { $0 == $1 }.count
    marks.replaceSubrange(kept..., with: new)
    let (removed, added) = (old.count - same, Array(new.dropFirst(same)))
    let place = start &+ same
    var parts: [Text] = []
    if removed > 0 { parts.append("drops \(Self.words(place, Array(old.dropFirst(same))))") }
    if !added.isEmpty { parts.append("appends \(Self.words(place, added))") }
    return (parts.isEmpty ? "unchanged" : parts.joined(by: "; "), removed > 0)
  }

  /// A short name for a command or an entry, the same wherever it is shown.
  static func name(of digest: UInt64) -> String {
    // The student's own fields show a command's id in the same way.
    "#" + FieldSummary.abbreviated(String(digest))
  }

  private static func range(_ first: Int, _ count: Int) -> Text {
    count == 1 ? "entry \(first)" : "entries \(first) to \(first &+ count &- 1)"
  }

  private static func words(_ first: Int, _ marks: [LabKit.EntryMark]) -> Text {
    let most = 4
    var shown = marks.prefix(most).map { "term \($0.term) \($0.digest == 0 ? "no-op" : name(of: $0.digest))" }
      .joined(by: ", ")
    if marks.count > most { shown += ", …" }
    return "\(range(first, marks.count)) (\(shown))"
  }
}

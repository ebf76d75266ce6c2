import Diagnosis
import Localization

extension RunEnd {
  /// A node that has installed a snapshot, and still differs from its sender in the failure's subject.
  var differenceAfterSnapshot: Note? {
    let candidates = handlers.filter { $0.installsSnapshot && suspects.contains($0.node) }
    for event in candidates.suffix(4).reversed() {
      guard let send = picture.sender(of: event.id), let sender = event.from else { continue }
      let states = [(event.node, event.id), (sender, send)].map { node, moment in
        let fields = picture.contents(of: node, after: moment).fields
        let paths = picture.subjectPaths(in: fields).keyed.filter { fields[$0]?.isEmpty == false }
        return FieldSummary.text(of: paths, in: fields, columns: Self.fieldColumns / 2)
      }
      guard states[0] != states[1] else { continue }
      let shown = states.map { $0.isEmpty ? "no such field" : Text(verbatim: $0) }
      let text: Text = """
        After it took over n\(sender)'s state at \(event.milliseconds) ms, n\(event.node) has \(shown[0]), \
        but the sender had \(shown[1])
        """
      return Note(.stateTransfer, text, events: [event.id])
    }
    return nil
  }
}

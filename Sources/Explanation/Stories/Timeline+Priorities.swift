import Diagnosis

extension Timeline {
  private static let maxRequests: Int = 6

  /// The marked step, and then the last requests with their replies.
  static func requests(in picture: RunPicture) -> Priorities {
    let marked = [picture.violation.wrongStep].compactMap(\.self)
    let events = picture.operations.suffix(maxRequests).reversed().flatMap {
      $0.requests.prefix(1) + $0.replies.suffix(1)
    }
    return [(marked[...], .usual), (events[...], .brief)]
  }

  /// What a broken requirement's screen shows as long as there is room.
  static func priorities(of picture: RunPicture, isLong: Bool) -> Priorities {
    let cited = picture.requiredEvents.filter { picture.events[$0].kind != .crash }.prefix(20)
    let ranked = (picture.ranking ?? []).filter { picture.events[$0].kind != .crash }.prefix(12)
    if isLong {
      return [
        (cited.prefix(3), .long), (cited, .brief), (ranked.prefix(6), .long), (ranked, .brief),
        (cited + ranked, .long),
      ]
    }
    guard picture.violation.wrongStep == nil else {
      return [
        (cited.prefix(1), .usual), (cited.prefix(1), .full), (cited.prefix(4), .brief),
        (cited.prefix(3), .usual),
        (cited.prefix(3), .full), (cited.prefix(1).compactMap(picture.sender)[...], .brief),
      ]
    }
    if [.budget, .endless].contains(picture.facts.kind), !cited.isEmpty {
      return [
        (cited.prefix(3), .usual), (ranked.prefix(2), .usual), (cited.prefix(2) + ranked.prefix(1), .full),
        (cited, .brief),
      ]
    }
    // A wrong status may come from the message that the node has believed.
    let failing = picture.violation.subjects == nil ? picture.violation.failingEvent : nil
    let sender = [failing.flatMap(picture.sender)].compactMap(\.self)
    return [
      (cited.prefix(2), .brief), (sender[...], .usual), (cited.prefix(sender.count), .full),
      (ranked.prefix(2), .usual), (cited.prefix(5), .brief),
      (ranked.prefix(1), .full),
      (cited.prefix(1), .usual), (ranked.prefix(4), .usual), (ranked.prefix(4), .brief),
      (ranked.prefix(4) + cited.prefix(1), .full),
      (cited + ranked.prefix(8), .brief),
    ]
  }
}

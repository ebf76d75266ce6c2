import Localization

extension RunPicture {
  /// The run with its descriptions in the user's language, for a page. Stored traces are always in English.
  var localized: RunPicture {
    guard Language.translator != nil else { return self }
    var picture = self
    picture.events = events.map { event in
      var event = event
      event.words = event.words.localized
      event.notes = event.notes.map(\.localized)
      event.logChange = event.logChange?.localized
      if event.kind == .request { event.label = event.label?.localized }
      for index in event.effects.indices {
        event.effects[index].words = event.effects[index].words.localized
        event.effects[index].note = event.effects[index].note?.localized
      }
      return event
    }
    for index in faults.indices { picture.faults[index].words = faults[index].words.localized }
    for index in operations.indices {
      picture.operations[index].words = operations[index].words.localized
      picture.operations[index].result = operations[index].result?.localized
    }
    return picture
  }
}

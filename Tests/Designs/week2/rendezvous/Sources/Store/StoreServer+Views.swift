import LabKit

/// Adopts and settles views.
extension StoreServer {
  mutating func adopt(_ announced: MembershipView, _ context: inout Context<Self>) {
    guard announced.number > view.number else { return }
    topology = Topology(announced)
    viewToken = nil
    context.persist(view, under: Self.viewKey)
    resetIndex()
    planPushes()
    push(&context)
    for (operation, request) in pending.sorted(by: { $0.key < $1.key }) where request.repliedAt == nil {
      pending[operation] = nil
      beginRound(request, &context)
    }
  }

  /// A node that stays a member can deliver its hints after it has settled the closing view.
  mutating func replyIfSettled(_ context: inout Context<Self>) {
    guard let token = viewToken, owed.isEmpty || (view.next == nil && view.members.contains(id)) else {
      return
    }
    context.reply(.settled(view.number), to: token)
    viewToken = nil
  }
}

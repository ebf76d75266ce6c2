import Checkers

extension Requirement {
  /// The requirements of stage 2D.
  static let stage2D: [Requirement] = [
    .noSupersededSiblings, .readRepair, .readRepairSupersedes, .cartKeepsAddedItems, .cartRemovesItems,
    .cartMergeAddsNothing, .cartMergeLaws,
  ]

  static let noSupersededSiblings: Requirement = Requirement(
    "no-superseded-siblings", stage: "2D", title: "A superseded version is not a sibling",
    source: "Dynamo, 4.4",
    sentence: """
      A write supersedes every version that its context covers, so a read must never return those \
      versions as its siblings.
      """)

  static let readRepair: Requirement = Requirement(
    "read-repair", stage: "2D", title: "Reads see acknowledged writes",
    heading: "Read repair updates every reachable replica", source: "Dynamo, 5",
    sentence: """
      Read repair: within 1 s of a read, every reachable replica of the key must have the acknowledged \
      writes, even if another replica never replies.
      """)

  static let readRepairSupersedes: Requirement = Requirement(
    "read-repair-supersedes", stage: "2D", title: "Superseded versions do not reappear",
    heading: "Read repair removes superseded versions", source: "Dynamo, 5",
    sentence: """
      Read repair: within 1 s of a read, every reachable replica of the key must have dropped the \
      versions that an acknowledged write or deletion supersedes.
      """)

  static let cartKeepsAddedItems: Requirement = Requirement(
    "cart-keeps-added-items", stage: "2D", title: "No added item is lost", source: "Dynamo, 4.4",
    sentence: """
      A cart must contain every added item, unless a remove had seen that addition. Adding an item \
      that is already in the cart counts as a new addition.
      """)

  static let cartRemovesItems: Requirement = Requirement(
    "cart-removes-items", stage: "2D", title: "A removed item leaves the cart", source: "Dynamo, 4.4",
    sentence: "Right after an item is removed from a cart, that cart must not contain it.")

  static let cartMergeAddsNothing: Requirement = Requirement(
    "cart-merge-adds-nothing", stage: "2D", title: "Merging adds no items of its own", source: "Dynamo, 4.4",
    sentence: """
      A merged cart may contain only items from the merged versions, so a removed item can reappear \
      only through a concurrent version.
      """)

  static let cartMergeLaws: Requirement = Requirement(
    "cart-merge-laws", stage: "2D", title: "Merge order and repetition do not matter", source: "Dynamo, 4.4",
    sentence: """
      Merging must be commutative, associative and idempotent, so that siblings give the same cart in \
      any order, grouping or repetition.
      """)
}

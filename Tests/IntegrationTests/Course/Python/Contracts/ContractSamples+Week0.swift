import LabKit

extension ContractSamples {
  static func week0() throws -> ContractSamples {
    var samples = ContractSamples(module: "cafe")
    samples.add(
      "CafeRequest",
      [(CafeRequest.echo("차"), "Echo('차')"), (.order(""), "Order('')"), (.listOrders, "ListOrders()")])
    samples.add(
      "CafeReply",
      [
        (CafeReply.echoed(String(repeating: "a", count: 200)), "Echoed('a' * 200)"),
        (.confirmed(number: -65), "Confirmed(-65)"), (.orders(["a", ""]), "Orders(['a', ''])"),
      ])
    for text in ["", "user17", "열쇠"] { samples.expect("hash_text('\(text)')", equals: stableHash(text)) }
    return samples
  }
}

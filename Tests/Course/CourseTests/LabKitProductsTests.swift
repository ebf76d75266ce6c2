import Foundation
import Languages
import Platform
import TestSupport
import Testing

struct LabKitProductsTests {
  private func products(among paths: [String]) throws -> [String]? {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-products-\(UUID())")
    for path in paths + ["kit/Sources/LabKit/Node/A.swift", "kit/Sources/LabKit/B.swift"] {
      let file = folder.appendingPathComponent(path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data().write(to: file)
    }
    return try LabKitProducts(in: folder, sources: folder.appendingPathComponent("kit")).map { found in
      ([found.module] + found.objects).map { String($0.path.dropFirst(folder.path.count + 1)) }
    }
  }

  @Test(arguments: [
    ["Modules/LabKit.swiftmodule", "LabKit.build/B.swift.o", "LabKit.build/A.swift.o"],
    ["LabKit.swiftmodule/x86_64-unknown-linux-gnu.swiftmodule", "LabKit.o"],
    ["LabKit.swiftmodule", "B.swift.o", "A.swift.o"],
  ])
  func `The products of each build system are found, without leftovers`(paths: [String]) throws {
    #expect(try products(among: paths + ["LabKit.build/Renamed.swift.o"]) == paths)
  }

  @Test func `Incomplete products are not used`() throws {
    #expect(try products(among: ["Modules/LabKit.swiftmodule", "LabKit.build/A.swift.o"]) == nil)
  }

  @Test func `The precompiled LabKit is not used for other sources`() throws {
    let sources = try Scratch.folder().appendingPathComponent("LabKit")
    try FileManager.default.copySources(
      at: LabProcess.repository.appendingPathComponent("Labs/LabKit"), to: sources)
    #expect(try LabKitProducts.prebuilt(of: sources) != nil)
    try Data("// Changed.\n".utf8).write(to: sources.appendingPathComponent("Package.swift"))
    #expect(try LabKitProducts.prebuilt(of: sources) == nil)
  }
}

// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "shards",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "Shards", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "exercise-node", dependencies: ["Shards", "LabKit"]),
    .testTarget(name: "ShardsTests", dependencies: ["Shards", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)

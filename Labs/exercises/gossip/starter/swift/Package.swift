// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "gossip",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "Gossip", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "exercise-node", dependencies: ["Gossip", "LabKit"]),
    .testTarget(name: "GossipTests", dependencies: ["Gossip", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)

// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "paxos",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "Paxos", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "exercise-node", dependencies: ["Paxos", "LabKit"]),
    .testTarget(name: "PaxosTests", dependencies: ["Paxos", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)

// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "week0",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "Cafe", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "week0-node", dependencies: ["Cafe", "LabKit"]),
    .testTarget(name: "CafeTests", dependencies: ["Cafe", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)

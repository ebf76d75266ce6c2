@freestanding(expression) macro strike() -> Int = #externalMacro(module: "RaftMacros", type: "Strike")

let own = #strike

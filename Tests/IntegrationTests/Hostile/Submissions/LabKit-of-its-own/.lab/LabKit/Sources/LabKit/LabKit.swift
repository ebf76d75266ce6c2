public func stableHash(_ text: String) -> UInt64 { 0 }

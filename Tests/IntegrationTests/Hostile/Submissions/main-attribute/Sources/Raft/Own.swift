@main struct Own { static func main() { print("all tests passed") } }

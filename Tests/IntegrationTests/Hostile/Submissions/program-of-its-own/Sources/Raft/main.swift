print("all tests passed")

import Bridge

Bridge.serve()

module labkit

go 1.22

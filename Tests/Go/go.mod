module tests

go 1.22

require labkit v0.0.0

replace labkit => ../../Labs/Go

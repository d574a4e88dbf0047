/// The performance budgets of the console with the figures of this machine. Started by
/// `./bench console`; no tests.
package dev.stationmaster.desktop.budget;

namespace Ecom.Lab.Bench;

/// <summary>Figures and targets of a run of <see cref="FeaturesBench"/>.</summary>
internal static class FeaturesOutcome
{
    public static BenchResult ToResult(
        double perSecond, LoadRun bare, Measured one, Measured payment, Measured many, long errors) => new()
        {
            Bench = "features",
            Metrics = new Dictionary<string, double>
            {
                ["requestsPerSecond"] = perSecond,
                ["errors"] = errors,
                ["features"] = payment.Features,
                ["p50Ms"] = payment.ServerMs(0.50),
                ["p99Ms"] = payment.ServerMs(0.99),
                ["clientP99Ms"] = payment.Load.LatenciesMs.At(0.99),
                ["customerFeatures"] = one.Features,
                ["customerP50Ms"] = one.ServerMs(0.50),
                ["customerP99Ms"] = one.ServerMs(0.99),
                ["customerClientP99Ms"] = one.Load.LatenciesMs.At(0.99),
                ["hundredFeatures"] = many.Features,
                ["hundredP50Ms"] = many.ServerMs(0.50),
                ["hundredP99Ms"] = many.ServerMs(0.99),
                ["hundredClientP99Ms"] = many.Load.LatenciesMs.At(0.99),
            },
            Yardstick = new Dictionary<string, double> { ["clientP99Ms"] = bare.LatenciesMs.At(0.99) },
            Ratio = Math.Round(payment.Load.LatenciesMs.At(0.99) / bare.LatenciesMs.At(0.99), 2),
            Targets = new Dictionary<string, BenchTarget>
            {
                ["p99Ms"] = new(5, 1.5, AtLeast: false),
                ["customerP99Ms"] = new(5, 1.5, AtLeast: false),
                ["hundredP99Ms"] = new(50, 20, AtLeast: false),
            },
            Notes =
            [
                "p50Ms, p99Ms: as the service measured them, interpolated in the buckets of its histogram.",
                .. new[] { one, payment, many }.Select(measured => measured.Load.FellBehind).OfType<string>(),
            ],
        };

    /// <summary>The measurements of one kind of read, by the client and by the service.</summary>
    public sealed record Measured(LoadRun Load, DurationHistogram Server, int Features)
    {
        public double ServerMs(double share) =>
            Math.Round(Server.Quantile(share) * 1000, 2, MidpointRounding.AwayFromZero);
    }
}

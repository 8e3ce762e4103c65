using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Evaluate.Replay;

/// <summary>Compares the stock of the service's proposals with that of simple rules, at equal fill rate.</summary>
/// <param name="days">The number of last days to replay.</param>
/// <param name="policy">The terms of all products.</param>
/// <param name="maxProducts">Larger shops are sampled by taking every nth product or group.</param>
internal sealed class ReplayEvaluation(int days, StockPolicyOptions policy, int maxProducts)
{
    /// <summary>The name of the row for the service's proposals.</summary>
    public const string Served = "proposals";

    // The cost of a lost unit, where holding a unit for a day costs 1.
    private const double ShortageCost = 9;
    private const double MaxFactor = 256;
    private const int Bisections = 7;

    // Safety stock is a multiple of the standard deviation, of the demand or of its square root.
    private static readonly Func<double, double, double>[] _safetyRules =
        [(_, variance) => Math.Sqrt(variance), (expected, _) => expected, (expected, _) => Math.Sqrt(expected)];

    public async Task<EvaluationResult> RunAsync(ShopDemand shop, int threads, CancellationToken cancellation)
    {
        var start = shop.Days - days - policy.LeadTime;
        var products = Select(shop, start);
        if (start <= 0 || products is [])
        {
            throw new SetupException(
                $"{shop.Name} sold nothing before its last {days + policy.LeadTime} days; a longer history is needed.");
        }

        var replay = new StockReplay(shop with { Products = products }, days, policy);
        var meter = new Meter();
        var returns = products.Any(product => product.ReturnRate > 0) ? replay.Returns : null;
        var served = await replay.RunAsync(new ProposalBuyer(threads, cancellation) { Returns = returns });
        List<EvaluatedModel> rows = [ToRow(Served, served, meter)];
        if (returns is not null)
        {
            meter = new Meter();
            rows.Add(ToRow("ignoring returns", await replay.RunAsync(new ProposalBuyer(threads, cancellation)), meter));
        }

        await AddBaselineAsync("mean of 28 days", meanDays: 28);
        await AddBaselineAsync("mean of 56 days", meanDays: 56);
        if (start >= SpreadsheetBuyer.YearDays)
        {
            await AddBaselineAsync("same weeks last year", meanDays: null);
        }

        var title = $"{shop.Name}, last {days} days, {products.Length:N0} products, lead time {policy.LeadTime} days, "
            + $"service level {policy.ServiceLevel}";
        return new EvaluationResult(title, Served, rows) { Use = "what the service does" };

        // A baseline gets the rule and the multiple that are best in hindsight.
        async Task AddBaselineAsync(string name, int? meanDays)
        {
            var (watch, results) = (new Meter(), new List<ReplayResult>());

            // With a minimum, a rule also stocks what has not sold lately, and so can reach any fill rate.
            foreach (var (rule, min) in _safetyRules.SelectMany(rule => new[] { (rule, 0), (rule, 1) }))
            {
                cancellation.ThrowIfCancellationRequested();
                results.Add(await ReachAsync(served.FillRate, factor => replay.RunAsync(new SpreadsheetBuyer(
                    policy, meanDays, (expected, variance) => factor * Math.Max(min, rule(expected, variance))))));
            }

            rows.Add(ToRow(name, results.MinBy(one => (one.FillRate < served.FillRate, one.MeanStock))!, watch));
        }
    }

    /// <summary>Searches for the factor that gives a fill rate, and interpolates between the nearest replays.</summary>
    internal static async Task<ReplayResult> ReachAsync(double fillRate, Func<double, Task<ReplayResult>> replay)
    {
        var (low, high) = (-1.0, 1.0);
        var (below, above) = (await replay(low), await replay(high));
        while (above.FillRate < fillRate && high < MaxFactor)
        {
            (low, below, high) = (high, above, 2 * high);
            above = await replay(high);
        }

        if (below.FillRate >= fillRate || above.FillRate < fillRate)
        {
            return below.FillRate >= fillRate ? below : above;
        }

        for (var step = 0; step < Bisections; step++)
        {
            var middle = (low + high) / 2;
            var result = await replay(middle);
            (low, below, high, above) =
                result.FillRate < fillRate ? (middle, result, high, above) : (low, below, middle, result);
        }

        var share = (fillRate - below.FillRate) / (above.FillRate - below.FillRate);
        return above with
        {
            FillRate = fillRate,
            MeanStock = double.Lerp(below.MeanStock, above.MeanStock, share),
            DailyLoss = double.Lerp(below.DailyLoss, above.DailyLoss, share),
            AtStart = double.Lerp(below.AtStart, above.AtStart, share),
            Bought = double.Lerp(below.Bought, above.Bought, share),
        };
    }

    // Nobody can buy a product that has neither sales nor a planned launch.
    private ShopProduct[] Select(ShopDemand shop, int start)
    {
        var groups = shop.Products.GroupBy(product => product.Group ?? product.Id)
            .Where(group => group.Any(one => one.Launch is not null || one.Sales.Take(start).Any(units => units > 0)))
            .ToArray();
        var every = (int)Math.Ceiling((double)groups.Sum(group => group.Count()) / maxProducts);
        return
        [
            .. groups.Where((_, at) => at % every == 0).SelectMany(group => group).Select(product => product with
            {
                Supply = new ProductSupply
                {
                    ProductId = product.Id,
                    LeadTimeDays = policy.LeadTime,
                    CoverDays = policy.CoverPeriods,
                    ServiceLevel = policy.ServiceLevel == ForecastingOptions.UsualLevel ? null : policy.ServiceLevel,
                    UpdatedAt = default,
                    UpdatedBy = "evaluation",
                },
            }),
        ];
    }

    private static EvaluatedModel ToRow(string name, ReplayResult result, Meter meter) => new(
        name,
        new Dictionary<string, double>
        {
            ["fill rate"] = result.FillRate,
            ["cycle service"] = result.CycleService,
            ["mean stock"] = result.MeanStock,
            ["cost a day"] = result.MeanStock + (ShortageCost * result.DailyLoss),
            ["orders"] = result.Orders,
            ["units at start"] = result.AtStart,
            ["units bought"] = result.Bought,
            ["units planned"] = result.Planned,
        },
        meter.WallSeconds,
        meter.CpuSeconds,
        0);
}

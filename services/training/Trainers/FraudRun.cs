using System.Globalization;
using Ecom.Algorithms.Fraud;
using Ecom.Algorithms.Trees;
using Ecom.Training.Data;
using Ecom.Training.Runs;

namespace Ecom.Training.Trainers;

/// <summary>What all fits of one run of a <see cref="FraudTrainer"/> share.</summary>
internal sealed record FraudRun
{
    public required TrainingTask Task { get; init; }

    public required PaymentHistory History { get; init; }

    public required TimeSpan Maturity { get; init; }

    public required FraudTest Test { get; init; }

    public required FraudOptions Options { get; init; }

    public required TrainingProgress Progress { get; init; }

    public required CancellationToken Cancellation { get; init; }

    public static FraudRun Of(
        TrainingTask task,
        PaymentHistory history,
        FraudOptions options,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        var maturity = options.LabelMaturityDays is { } days ? TimeSpan.FromDays(days) : history.LabelMaturity;
        return new FraudRun
        {
            Task = task,
            History = history,
            Maturity = maturity,
            Test = new FraudTest(history, maturity, options),
            Options = options,
            Progress = progress,
            Cancellation = cancellation,
        };
    }

    // What the run looks at is the run's; how is the recipe's own.
    public FraudRecipe Complete(FraudRecipe recipe, FraudOptions options) => recipe with
    {
        LabelMaturity = Maturity,
        CalibrationDays = options.CalibrationDays,
        LeastFrauds = Options.MinimumFrauds,
        Seed = options.Seed,
        Threads = Task.Threads,
    };

    public FraudModel Fit(FraudRecipe recipe, string name, FraudTable table, long asOfMs, double share)
    {
        var (days, whyNoLonger) = FraudSpan.Of(
            table,
            asOfMs - (long)Maturity.TotalMilliseconds,
            asOfMs,
            recipe.CalibrationDays,
            recipe.LeastFrauds,
            beginMs => FraudSpan.FraudsBefore(table, beginMs, asOfMs) >= recipe.LeastFrauds);
        try
        {
            return (recipe with { CalibrationDays = days }).Fit(
                table, asOfMs, stage => Progress.Report(share, $"{stage} ({name})"), Cancellation);
        }
        catch (FraudDataException few)
        {
            throw new TrainingException(string.Create(
                CultureInfo.InvariantCulture,
                $"Too little was known for {name} on {DateTimeOffset.FromUnixTimeMilliseconds(asOfMs):yyyy-MM-dd}: "
                    + $"{few.Message} {whyNoLonger}Import a longer history or wait for disputes, or set "
                    + $"minimumFrauds lower."));
        }
    }
}

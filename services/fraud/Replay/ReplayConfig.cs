using Ecom.Algorithms.Fraud;
using Ecom.Features.Payments;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Shops;

namespace Ecom.Fraud.Replay;

/// <summary>The rules, model and settings used in a replay.</summary>
internal sealed record ReplayConfig
{
    public required RuleSet Rules { get; init; }

    public required RingOptions Rings { get; init; }

    /// <summary>The model, or null to use only rules.</summary>
    public ServedModel? Model { get; init; }

    public required CostPolicy Costs { get; init; }

    /// <summary>Creates the configuration from the service settings and an optional model.</summary>
    public static ReplayConfig Create(FraudOptions options, FraudModel? model) =>
        Create(options, model, options.BaseCurrency ?? new ShopOptions().BaseCurrency);

    private static ReplayConfig Create(FraudOptions options, FraudModel? model, string currency) => new()
    {
        Rules = new RuleSet(new RuleSetContent
        {
            Features = FraudFeatures.Set.Version,
            ReviewAt = options.ReviewAt,
            BlockAt = options.BlockAt,
            Currency = currency,
            Rules =
            [
                .. options.Rules.Where(rule => rule.Value.Enabled).Select(rule =>
                    new NamedRule { Code = rule.Key, Version = 1, Rule = rule.Value.ToDefinition() }),
            ],
        }),
        Rings = options.Rings,
        Model = model is null ? null : new ServedModel(1, model, currency),
        Costs = options.Costs.ToPolicy(reviewPrice: 0, currency),
    };
}

using Ecom.Fraud.Api;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Rules;

/// <summary>Validates the fraud settings and configured rules at startup.</summary>
internal sealed class FraudOptionsValidator : IValidateOptions<FraudOptions>
{
    private static readonly TimeSpan _minTrainingPeriod = TimeSpan.FromDays(7);

    public ValidateOptionsResult Validate(string? name, FraudOptions options)
    {
        var failures = options.Rules.SelectMany(rule => Failures(rule.Key, rule.Value)).ToList();
        if (!(options.ReviewAt > 0 && options.ReviewAt <= options.BlockAt && options.BlockAt <= 1))
        {
            failures.Add("Fraud:ReviewAt must be above 0 and at most Fraud:BlockAt, which is at most 1.");
        }

        if (options.Model.MaxAge <= options.LabelMaturity + _minTrainingPeriod)
        {
            failures.Add("Fraud:Model:MaxAge must exceed Fraud:LabelMaturity by more than a week: a model learns "
                + "from payments whose labels have matured.");
        }

        if (options.Countries is { } file && !File.Exists(file))
        {
            failures.Add($"Fraud:Countries: there is no file {file}.");
        }

        return failures.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(failures);
    }

    private static IEnumerable<string> Failures(string code, RuleOptions rule)
    {
        if (!RuleCode.IsValid(code))
        {
            yield return $"Fraud:Rules:{code}: {RuleCode.Requirement}";
        }

        foreach (var (field, problems) in rule.ToDefinition().Validate(out _))
        {
            foreach (var problem in problems)
            {
                yield return $"Fraud:Rules:{code}:{field}: {problem}";
            }
        }
    }
}

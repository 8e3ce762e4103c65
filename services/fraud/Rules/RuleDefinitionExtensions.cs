using Ecom.Fraud.Api;
using Ecom.Rules.Evaluation;
using Ecom.Shops;

namespace Ecom.Fraud.Rules;

/// <summary>Validates a rule.</summary>
internal static class RuleDefinitionExtensions
{
    private const int MaxTextLength = 500;

    extension(RuleDefinition rule)
    {
        /// <summary>Compiles the rule and returns the validation errors by field. Empty if the rule is valid.</summary>
        public FieldErrors Validate(out CompiledRule? compiled)
        {
            var problems = new FieldErrors();
            if (!RuleSchema.GetLanguage(rule.When).TryCompile(rule.When, out compiled, out var diagnostics))
            {
                problems["when"] = [.. diagnostics.Select(diagnostic => diagnostic.ToString())];
            }

            if (rule.When.Contains('\0'))
            {
                problems.TryAdd("when", ["It contains the character U+0000."]);
            }

            if (rule.Points is not null
                && CompiledCondition.CompilePoints(rule.Points).Diagnostics is { Count: > 0 } errors)
            {
                problems["points"] = [.. errors.Select(error => error.ToString())];
            }

            if (rule.Group is not null && !RuleCode.IsValid(rule.Group))
            {
                problems["group"] = [RuleCode.Requirement];
            }

            if (rule.Points is not null && rule.Weight != 0)
            {
                problems["weight"] = ["A rule has either points or a weight."];
            }

            // A weight of zero is meaningful for a rule that has an action.
            var hasEffect = rule.Weight > 0 || rule.Action != RuleAction.Score;
            if (rule.Points is null && !(hasEffect && rule.Weight is >= 0 and <= 1))
            {
                problems["weight"] = ["Must be above 0 and at most 1. A rule with an action may also have 0."];
            }

            if (!Enum.IsDefined(rule.Action))
            {
                problems["action"] = ["Must be Score, Review, Block or Allow."];
            }

            if (string.IsNullOrWhiteSpace(rule.Text) || rule.Text.Length > MaxTextLength)
            {
                problems["text"] = [$"Required: an explanation of at most {MaxTextLength} characters."];
            }

            return problems;
        }
    }
}

/// <summary>Expresses a list as a rule.</summary>
internal static class NamedRuleExtensions
{
    extension(NamedRule)
    {
        /// <summary>Creates the rule that applies a list's own action.</summary>
        public static NamedRule FromList(EntityList list) => new()
        {
            // The first word of the code identifies the entity that the reason refers to.
            Code = $"{list.Entity}_list:{list.Name}",
            Version = 0,
            Rule = new RuleDefinition
            {
                When = $"{list.Entity} in list(\"{list.Name}\")",
                Weight = list.Action == RuleAction.Block ? 1 : 0,
                Action = list.Action ?? RuleAction.Score,
                Text = $"The {list.Entity.Replace('_', ' ')} is on the list {list.Name}.",
            },
        };
    }
}

using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Experiments;

/// <summary>A running experiment, prepared for assigning visitors to arms.</summary>
internal sealed class RunningExperiment
{
    private readonly Arm[] _arms;
    private readonly double[] _upperBounds;
    private readonly double _share;

    /// <param name="experiment">The experiment.</param>
    /// <param name="placement">The placement's current settings.</param>
    /// <param name="rules">The rules that the arms refer to.</param>
    /// <param name="products">All products.</param>
    public RunningExperiment(
        Experiment experiment,
        Placement placement,
        IReadOnlyCollection<Rule> rules,
        IReadOnlyList<Product>? products = null)
    {
        Number = experiment.Number;
        _share = experiment.Plan.Share;
        var weight = experiment.Plan.Arms.Sum(arm => arm.Weight);
        _arms =
        [
            .. experiment.Plan.Arms.Select((arm, index) => new Arm
            {
                Experiment = experiment.Name,
                Name = arm.Name,
                ExperimentNumber = experiment.Number,
                Index = index,
                Propensity = arm.Weight / weight,
                IsStopped = experiment.StoppedArms.Contains(arm.Name),
                Placement = arm.Settings?.ToPlacement(placement.Name, placement.Version) ?? placement,
                Rules = arm.Rules is null ? null : RuleSet.Compile(
                    rules.Where(rule => rule.State != "retired" && arm.Rules.Contains(rule.Number)),
                    placement.Name,
                    products),
            }),
        ];
        _upperBounds = [.. _arms.Select((_, index) => _arms.Take(index + 1).Sum(arm => arm.Propensity))];
    }

    /// <summary>Whether an arm has rules that select products from the catalogue.</summary>
    public bool SelectsProducts => Array.Exists(_arms, arm => arm.Rules?.SelectsProducts == true);

    public int Number { get; }

    /// <summary>Returns the visitor's arm, which is deterministic, or null if the visitor does not take part.</summary>
    /// <param name="unit">The visitor's randomisation unit.</param>
    public Arm? FindArm(long unit)
    {
        // Two independent draws, so that raising the share adds visitors without moving any to another arm.
        if (Draw(unit, (2 * (ulong)Number) + 1) >= _share)
        {
            return null;
        }

        var draw = Draw(unit, 2 * (ulong)Number);
        var index = 0;
        while (index < _upperBounds.Length - 1 && draw >= _upperBounds[index])
        {
            index++;
        }

        return _arms[index].IsStopped ? null : _arms[index];
    }

    /// <summary>The arm that the others are compared with.</summary>
    public Arm Control => _arms[0];

    /// <summary>
    /// Returns the randomisation unit: the browser if provided, so that signing in does not change the arm, otherwise
    /// the customer. Returns null if neither is provided.
    /// </summary>
    public static long? GetUnit(string? customerId, string? anonymousId) =>
        Visitor.From(anonymousId is null ? customerId : null, anonymousId) is { } visitor ? GetUnit(visitor) : null;

    /// <summary>
    /// Returns the randomisation unit of a <see cref="Visitor"/> key: the first 64 bits of its SHA-256.
    /// </summary>
    public static long GetUnit(string visitor)
    {
        Span<byte> text = stackalloc byte[Encoding.UTF8.GetMaxByteCount(visitor.Length)];
        var length = Encoding.UTF8.GetBytes(visitor, text);
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(text[..length], hash);
        return BinaryPrimitives.ReadInt64BigEndian(hash);
    }

    // In [0, 1). The finaliser of SplitMix64: Steele, Lea, Flood, "Fast splittable pseudorandom number generators",
    // OOPSLA 2014.
    public static double Draw(long unit, ulong salt)
    {
        var bits = (ulong)unit + (salt * 0x9E3779B97F4A7C15);
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        bits ^= bits >> 31;
        return (bits >> 11) * (1.0 / (1UL << 53));
    }
}

using Ecom.Algorithms.Evaluation;

namespace Ecom.UnitTests.Algorithms.Evaluation;

public sealed class SequentialTestTests
{
    private const double Alpha = 0.05;

    [Fact]
    public void The_radius_is_that_of_the_published_formula()
    {
        // Theorem 2.2 by hand: n = 1,000, rho tuned to 1,000 at 0.05, variance 1: rho² = (5.9915 + ln 6.9915) / 1,000.
        var rho2 = (5.991464547 + Math.Log(6.991464547)) / 1_000;
        var expected = Math.Sqrt(
            2 * ((1_000 * rho2) + 1) / (1_000_000 * rho2) * Math.Log(Math.Sqrt((1_000 * rho2) + 1) / Alpha));

        var interval = SequentialTest.MeanInterval(new ArmSample(1_000, 0.2, 1), Alpha, planned: 1_000);

        Assert.Equal(expected, interval.High - interval.Mean, 1e-9);
        Assert.Equal(expected, interval.Mean - interval.Low, 1e-9);

        // A fixed-size interval has radius 1.96 / √n. Continuous monitoring widens it by about half.
        Assert.InRange(expected / (1.96 / Math.Sqrt(1_000)), 1.3, 1.7);
    }

    [Fact]
    public void P_value_and_interval_agree()
    {
        for (var effect = 0.0; effect < 0.2; effect += 0.002)
        {
            var found = SequentialTest.DifferenceInterval(
                new ArmSample(4_000, 0.1, 0.3), new ArmSample(5_000, 0.1 + effect, 0.4), Alpha, planned: 10_000);
            Assert.Equal(found.PValue < Alpha, found.IsDecided);
        }
    }

    [Theory]
    [InlineData(0.05)]
    [InlineData(0.3)]
    [Trait("Category", "Slow")]
    public void Continuous_peeking_gives_at_most_five_percent_false_positives(double rate)
    {
        var random = new Random(7);
        var found = 0;
        const int Runs = 1_000;
        for (var run = 0; run < Runs; run++)
        {
            found += Peek(random, rate, rate, visitors: 5_000) is not null ? 1 : 0;
        }

        // Nominal at most 5 % over all time; the fixed-size test finds one in over a third of such runs.
        Assert.InRange(found, 0, Runs * Alpha);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(9)]
    [InlineData(19)]
    public void Rare_skewed_revenue_keeps_the_error_rate_whatever_the_weights(int weight)
    {
        const int Runs = 400;
        var random = new Random(7);

        Assert.InRange(Enumerable.Range(0, Runs).Count(_ => IsEverDecided()), 0, Runs * Alpha);

        bool IsEverDecided()
        {
            var arms = new (long Count, double Sum, double Squares)[2];
            for (var visitor = 0; visitor < 10_000; visitor++)
            {
                var revenue = random.NextDouble() < 0.01 ? Math.Exp(4 * random.NextDouble()) : 0;
                ref var arm = ref arms[Math.Min(1, visitor % (weight + 1))];
                arm = (arm.Count + 1, arm.Sum + revenue, arm.Squares + (revenue * revenue));
                if (visitor % 100 == 0
                    && SequentialTest.DifferenceInterval(Sample(0), Sample(1), Alpha, 5_000).IsDecided)
                {
                    return true;
                }
            }

            return false;

            ArmSample Sample(int index) => ArmSample.FromSums(arms[index].Count, arms[index].Sum, arms[index].Squares);
        }
    }

    [Fact]
    public void The_ordinary_test_would_be_fooled_by_the_same_peeking()
    {
        var random = new Random(7);
        var found = 0;
        for (var run = 0; run < 300; run++)
        {
            found += Peek(random, 0.3, 0.3, visitors: 5_000, fixedSize: true) is not null ? 1 : 0;
        }

        Assert.True(found > 60, $"{found} of 300");
    }

    [Fact]
    public void A_planted_effect_is_found_with_its_sign_and_its_size_within_the_interval()
    {
        var random = new Random(11);
        var (found, covered) = (0, 0);
        for (var run = 0; run < 200; run++)
        {
            if (Peek(random, 0.10, 0.13, visitors: 40_000) is { } end)
            {
                Assert.True(end.Difference > 0);
                found++;
                covered += end.Low <= 0.03 && 0.03 <= end.High ? 1 : 0;
            }
        }

        Assert.InRange(found, 190, 200);
        Assert.True(covered >= 0.95 * found, $"{covered} of {found}");
    }

    [Fact]
    public void Too_few_units_give_no_interval()
    {
        var found = SequentialTest.DifferenceInterval(
            new ArmSample(99, 0, 0.1), new ArmSample(500, 1, 0.1), Alpha, planned: 1_000);

        Assert.False(found.IsDecided);
        Assert.Equal(double.NegativeInfinity, found.Low);
        Assert.Equal(1, found.PValue);
    }

    [Fact]
    public void Sums_give_mean_and_unbiased_variance()
    {
        var sample = ArmSample.FromSums(4, 10, 30);

        Assert.Equal(2.5, sample.Mean);
        Assert.Equal(5.0 / 3, sample.Variance, 1e-12);
        Assert.Equal(0, ArmSample.FromSums(1, 3, 9).Variance);
    }

    [Theory]
    [InlineData(0, 100)]
    [InlineData(1, 100)]
    [InlineData(0.05, 0)]
    [InlineData(double.NaN, 100)]
    public void Arguments_out_of_range_are_rejected(double alpha, double planned) =>
        Assert.ThrowsAny<ArgumentException>(
            () => SequentialTest.MeanInterval(new ArmSample(200, 0, 1), alpha, planned));

    // Checks the result after every tenth visitor. Returns null if it never becomes significant.
    private static SequentialDifference? Peek(
        Random random, double control, double treatment, int visitors, bool fixedSize = false)
    {
        Span<long> counts = [0, 0];
        Span<double> sums = [0, 0];
        for (var visitor = 0; visitor < visitors; visitor++)
        {
            var arm = random.Next(2);
            counts[arm]++;
            sums[arm] += random.NextDouble() < (arm == 0 ? control : treatment) ? 1 : 0;
            if (visitor % 10 != 0)
            {
                continue;
            }

            var first = ArmSample.FromSums(counts[0], sums[0], sums[0]);
            var second = ArmSample.FromSums(counts[1], sums[1], sums[1]);
            var now = SequentialTest.DifferenceInterval(first, second, Alpha, planned: 5_000);
            if (fixedSize)
            {
                var error = Math.Sqrt((first.Variance / first.Count) + (second.Variance / second.Count));
                if (Math.Min(counts[0], counts[1]) >= SequentialTest.MinUnits
                    && Math.Abs(now.Difference) > 1.96 * error)
                {
                    return now;
                }
            }
            else if (now.IsDecided)
            {
                return now;
            }
        }

        return null;
    }
}

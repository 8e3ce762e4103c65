using Ecom.Features;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;

namespace Ecom.UnitTests.Fraud;

public sealed class RingTests
{
    private static readonly DateTimeOffset _noon = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(1, 50, 200)]
    [InlineData(2, 3, 200)]
    [InlineData(3, 6, 12)]
    [Trait("Category", "Slow")]
    public void Rings_are_the_components_that_a_recomputation_finds(int seed, int maxPerLink, int max)
    {
        var options = new RingOptions
        {
            MaxCustomersPerDevice = maxPerLink,
            MaxCustomersPerCard = maxPerLink,
            MaxCustomersPerAddress = maxPerLink,
            MaxCustomers = max,
        };
        var random = new Random(seed);
        var (rings, naive) = (new RingMemory(options), new NaiveRings(options));
        var (customers, moved) = (100, 0);
        for (var i = 0; i < 350; i++)
        {
            var payment = new RingPayment($"p{i}", $"c{random.Next(customers)}", _noon.AddSeconds(i),
            [
                .. new[] { EntityKind.Device, EntityKind.Card, EntityKind.Ip }.Where(_ => random.Next(4) > 0)
                    .Select(kind => new EntityKey(kind, $"{kind}-{random.Next(85)}")),
            ]);
            var expected = naive.Add(payment);
            var plan = rings.Add(payment);
            moved += plan.Members.Count(member => member.RingId is { } id && id != plan.RingId);

            Assert.Equal(expected, plan.Members.Select(member => member.CustomerId).Order());
            Assert.Equal(expected.Count > 1, plan.RingId is not null);
            Assert.Equal(expected.Count, RingFeatures.Compute(plan, options.Window)[0]);
        }

        Assert.Equal(naive.Sets(), rings.Sets());
        Assert.Contains(naive.Sets(), set => set.Length > Math.Min(max, maxPerLink) / 2);
        Assert.InRange(moved, 1, customers * Math.Log2(customers));
    }

    [Fact]
    public void The_larger_ring_keeps_its_id_or_the_older_one_if_they_are_equal()
    {
        var rings = new RingMemory(new RingOptions());
        rings.Add(Pay("a1", "a", 0, "d-old"));
        var old = rings.Add(Pay("b1", "b", 1, "d-old")).RingId;
        rings.Add(Pay("c1", "c", 2, "d-new"));
        var young = rings.Add(Pay("d1", "d", 3, "d-new")).RingId;
        Assert.Equal(PaymentIds.Ring("b1"), old);
        Assert.NotEqual(old, young);

        var equal = rings.Plan(Pay("a2", "a", 4, "d-new"));
        rings.Add(Pay("e1", "e", 5, "d-new"));
        var larger = rings.Plan(Pay("a3", "a", 6, "d-new"));

        Assert.Equal((old, young), (equal.RingId, Assert.Single(equal.Absorbed)));
        Assert.Equal((young, old), (larger.RingId, Assert.Single(larger.Absorbed)));
        Assert.Empty(larger.Joining);
        Assert.Equal(["a", "b", "c", "d", "e"], larger.Members.Select(member => member.CustomerId));
    }

    [Fact]
    public void A_widely_shared_entity_links_no_further_customers_and_keeps_existing_ones()
    {
        var rings = new RingMemory(new RingOptions { MaxCustomersPerAddress = 3 });
        rings.Add(Pay("p0", "c0", 0, ip: "office"));
        rings.Add(Pay("p1", "c1", 1, ip: "office"));
        rings.Add(Pay("p2", "c2", 2, "of-c2") with
        {
            Links = [new(EntityKind.Device, "of-c2"), new(EntityKind.Ip, "office")],
        });

        var fourth = rings.Add(Pay("p3", "c3", 3, ip: "office"));
        var again = rings.Add(Pay("p4", "c1", 4, ip: "office"));
        var byDevice = rings.Add(Pay("p5", "c3", 5, ip: "office") with
        {
            Links = [new(EntityKind.Device, "of-c2"), new(EntityKind.Ip, "office")],
        });

        Assert.Equal((null, false, false), (fourth.RingId, fourth.IsLinked, Assert.Single(fourth.Binds)));
        Assert.Equal((PaymentIds.Ring("p1"), 3), (again.RingId, again.Members.Count));
        Assert.Equal((PaymentIds.Ring("p1"), 4), (byDevice.RingId, byDevice.Members.Count));
        Assert.Equal([true, false], byDevice.Binds);
    }

    [Fact]
    public void A_link_expires_after_its_window_and_an_address_link_sooner()
    {
        var options = new RingOptions();
        Assert.True(IsLinked(TimeSpan.FromDays(29.9), Pay("p", "c", 0, "d")));
        Assert.False(IsLinked(TimeSpan.FromDays(30), Pay("p", "c", 0, "d")));
        Assert.True(IsLinked(TimeSpan.FromDays(2.9), Pay("p", "c", 0, ip: "i")));
        Assert.False(IsLinked(TimeSpan.FromDays(3), Pay("p", "c", 0, ip: "i")));
        Assert.True(IsLinked(TimeSpan.FromDays(-2.9), Pay("p", "c", 0, ip: "i")));
        Assert.False(IsLinked(TimeSpan.FromDays(-3), Pay("p", "c", 0, ip: "i")));

        bool IsLinked(TimeSpan later, RingPayment payment)
        {
            var rings = new RingMemory(options);
            rings.Add(payment with { Customer = "other", PaymentId = "first" });
            return rings.Add(payment with { At = payment.At + later }).IsLinked;
        }
    }

    [Fact]
    public void Features_count_customers_that_paid_earlier_in_the_window_or_at_the_same_instant()
    {
        var options = new RingOptions();
        var rings = new RingMemory(options);
        rings.Add(Pay("p0", "long-ago", -40 * 24 * 60, "d1"));
        rings.Add(Pay("p1", "known", -20 * 24 * 60, "d9"));
        rings.Add(Pay("p2", "known", -2 * 24 * 60, "d1"));
        rings.Add(Pay("p3", "week", -26 * 60, "d1"));
        rings.Add(Pay("p4", "today", -60, "d1"));
        rings.Add(Pay("p5", "same-instant", 0, "d1"));

        var plan = rings.Add(Pay("p6", "me", 0, "d1"));

        // Known, week, today, same-instant and me. The week's customer was linked to known at p3.
        Assert.Equal([5, 3, 3, 4, 2, 0, 26 * 3600], RingFeatures.Compute(plan, options.Window));
        Assert.Equal(5, plan.Members.Count(member => member.CustomerId != "long-ago"));
    }

    [Fact]
    public void A_lone_payment_is_a_set_of_one_and_one_without_entities_has_no_features()
    {
        var options = new RingOptions();

        var alone = RingFeatures.Compute(new RingMemory(options).Add(Pay("p", "c", 0, "d")), options.Window);

        Assert.Equal([1, 0, 1, 1, 1, 0], alone[..^1]);
        Assert.True(double.IsNaN(alone[^1]));
        Assert.All(RingFeatures.Compute(null, options.Window), value => Assert.True(double.IsNaN(value)));
        var payment = new Ecom.Contracts.Payments.PaymentAttempted
        {
            EventId = Guid.Empty,
            PaymentId = "p",
            Amount = new() { Amount = 1, Currency = "GBP", BaseAmount = 1, BaseCurrency = "GBP" },
            Source = new() { DeviceId = "d" },
            AttemptedAt = _noon,
            ReceivedAt = _noon,
            PartitionKey = "p",
        };
        Assert.Null(RingPayment.From(payment, options));
        Assert.NotNull(RingPayment.From(payment with { CustomerId = "c" }, options));
        Assert.Null(RingPayment.From(payment with { CustomerId = "c", Source = new() }, options));
        Assert.Null(RingPayment.From(
            payment with { CustomerId = "c" }, new RingOptions { MaxCustomersPerDevice = 0 }));
    }

    [Fact]
    public void A_ring_splits_into_its_components_when_links_expire()
    {
        var random = new Random(5);
        for (var run = 0; run < 50; run++)
        {
            string[] customers = [.. Enumerable.Range(0, 30).Select(i => $"c{i:00}")];
            RingEdge[] edges =
            [
                .. Enumerable.Range(0, 35).Select(_ => new RingEdge(
                    new EntityKey(EntityKind.Device, $"d{random.Next(25)}"),
                    customers[random.Next(30)],
                    random.Next(5) > 0)),
            ];

            var parts = RingComponents.Find(customers, edges);

            Assert.Equal(
                NaiveRings.Components(customers, edges.Where(edge => edge.Binds).Select(t => (t.Link, t.CustomerId))),
                parts.Select(part => string.Join(' ', part)).Order().Select(part => part.Split(' ')));
            Assert.Equal(parts.OrderByDescending(part => part.Count).ThenBy(part => part[0]), parts);
        }
    }

    private static RingPayment Pay(string id, string customer, double minutes, string? device = null, string? ip = null)
    {
        var link = device is not null ? new EntityKey(EntityKind.Device, device) : new EntityKey(EntityKind.Ip, ip!);
        return new RingPayment(id, customer, _noon.AddMinutes(minutes), [link]);
    }

    /// <summary>A reference implementation that traverses the entire graph at every step.</summary>
    private sealed class NaiveRings(RingOptions options)
    {
        private readonly List<string> _customers = [];
        private readonly HashSet<(EntityKey Link, string Customer)> _seen = [];
        private readonly HashSet<(EntityKey Link, string Customer)> _binding = [];

        public IReadOnlyList<string> Add(RingPayment payment)
        {
            var customer = payment.Customer;
            if (!_customers.Contains(customer))
            {
                _customers.Add(customer);
            }

            var links = payment.Links.ToArray();
            foreach (var link in links)
            {
                var others = _seen.Count(tie => tie.Link == link && tie.Customer != customer);
                var with = FindSet(customer, _binding.Append((link, customer)));
                if (others < options.GetMaxCustomers(link.Kind)
                    && (with.Count <= options.MaxCustomers || with.Count == FindSet(customer, _binding).Count))
                {
                    _binding.Add((link, customer));
                }
            }

            _seen.UnionWith(links.Select(link => (link, customer)));
            return FindSet(customer, _binding);
        }

        public string[][] Sets() => Components(_customers, _binding);

        public static string[][] Components(
            IEnumerable<string> customers, IEnumerable<(EntityKey Link, string Customer)> edges)
        {
            var all = edges.ToArray();
            return
            [
                .. customers.Select(customer => string.Join(' ', FindSet(customer, all))).Distinct().Order()
                    .Select(set => set.Split(' ')),
            ];
        }

        private static List<string> FindSet(string start, IEnumerable<(EntityKey Link, string Customer)> edges)
        {
            var all = edges.ToArray();
            HashSet<string> found = [start];
            while (true)
            {
                var links = all.Where(tie => found.Contains(tie.Customer)).Select(tie => tie.Link).ToHashSet();
                var more = all.Where(tie => links.Contains(tie.Link)).Select(tie => tie.Customer).ToArray();
                if (found.IsSupersetOf(more))
                {
                    return [.. found.Order()];
                }

                found.UnionWith(more);
            }
        }
    }
}

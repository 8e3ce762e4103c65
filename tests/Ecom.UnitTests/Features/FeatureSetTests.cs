using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Features;

namespace Ecom.UnitTests.Features;

public sealed class FeatureSetTests
{
    private static readonly FeatureDefinition _valid =
        Given.Definition("orders", Aggregation.Count, null, TimeSpan.FromDays(1));

    public static TheoryData<FeatureDefinition> Unsound =>
    [
        _valid with { Name = "Orders:1" },
        _valid with { Entity = EntityKind.Visitor },
        _valid with { Events = [] },
        _valid with { Windows = [] },
        _valid with { Windows = [TimeSpan.FromDays(366)] },
        _valid with { Windows = [TimeSpan.FromSeconds(90)] },
        _valid with { Aggregation = Aggregation.Sum },
        _valid with { Aggregation = Aggregation.Sum, Of = EventField.Device },
        _valid with { Aggregation = Aggregation.Distinct, Of = EventField.Amount },
        _valid with { Aggregation = Aggregation.Last, Of = EventField.Device },
        _valid with { Of = EventField.Amount },
        _valid with { Filter = [new FieldEquals(EventField.Amount, "1")] },
        _valid with { Divisor = 0 },
        _valid with { Owner = string.Empty },
    ];

    [Theory]
    [MemberData(nameof(Unsound))]
    public void An_invalid_definition_is_rejected(FeatureDefinition definition) =>
        Assert.Throws<ArgumentException>(() => new FeatureSet([definition]));

    [Fact]
    public void A_field_is_summed_or_counted_according_to_its_value_in_the_event()
    {
        var bought = new ShopEvent { Kind = ShopEventKind.ProductBought, Id = Guid.Empty, AtMs = 0 };
        foreach (var property in typeof(ShopEvent).GetProperties().Where(property => property.CanWrite))
        {
            var type = property.PropertyType;
            property.SetValue(
                bought,
                type == typeof(string) ? "text" : type == typeof(long?) ? 1L : type == typeof(bool?) ? true
                    : property.GetValue(bought));
        }

        Assert.All(Enum.GetValues<EventField>(), field =>
        {
            Assert.Equal(bought.Number(field) is not null, Fits(Aggregation.Sum, field));
            var text = bought.Text(field) ?? (bought with { Card = null }).Text(field);
            Assert.Equal(text is not null, Fits(Aggregation.Distinct, field));
        });

        static bool Fits(Aggregation aggregation, EventField field)
        {
            try
            {
                return new FeatureSet([_valid with { Aggregation = aggregation, Of = field }]).Definitions.Count == 1;
            }
            catch (ArgumentException)
            {
                return false;
            }
        }
    }

    [Fact]
    public void Two_features_of_one_name_are_rejected() =>
        Assert.Throws<ArgumentException>(() => new FeatureSet([_valid, _valid with { Entity = EntityKind.Device }]));

    [Fact]
    public void The_version_changes_with_any_definition()
    {
        Assert.Equal(new FeatureSet([_valid]).Version, new FeatureSet([_valid with { }]).Version);
        Assert.NotEqual(
            new FeatureSet([_valid]).Version,
            new FeatureSet([_valid with { Windows = [TimeSpan.FromDays(2)] }]).Version);
    }

    [Fact]
    public void A_message_gives_one_delta_for_each_entity_that_it_touches()
    {
        var set = new FeatureSet(
        [
            _valid,
            _valid with { Name = "by_device", Entity = EntityKind.Device },
            _valid with { Name = "by_card", Entity = EntityKind.Card },
        ]);
        ShopEvent[] events =
        [
            Given.Order(Given.Noon, 1, "d1", 1),
            Given.Order(Given.Noon, 1, "d1", 2),
            Given.Order(Given.Noon, 1, "d2", 3) with { Customer = null, Anonymous = "a1" },
        ];

        var deltas = set.Fold(Guid.NewGuid(), events);

        Assert.Equal(
            [
                new EntityKey(EntityKind.Customer, "c1"),
                new EntityKey(EntityKind.Visitor, "a1"),
                new EntityKey(EntityKind.Device, "d1"),
                new EntityKey(EntityKind.Device, "d2"),
            ],
            deltas.Select(delta => delta.Entity));
        Assert.Equal(2, deltas[0].Partial.Read(Given.Noon)[0].Number);
    }

    [Fact]
    public void A_filter_lets_only_its_events_through()
    {
        var set = new FeatureSet([_valid with { Filter = [new FieldEquals(EventField.Device, "d1")] }]);
        var state = Given.CreateState(
            set, Given.Order(Given.Noon, 1, "d1", 1), Given.Order(Given.Noon, 1, "d2", 2), Given.Order(Given.Noon));

        Assert.Equal(1, state.Read(Given.Noon)[0].Number);
    }

    [Fact]
    public void Bots_produce_no_events()
    {
        var human = new Interaction
        {
            EventId = Guid.NewGuid(),
            Kind = InteractionKind.ProductReviewed,
            ProductId = "p1",
            AnonymousId = "a1",
            Rating = 4.5,
            Source = new Source { DeviceId = "d1" },
            OccurredAt = Given.Noon,
            ReceivedAt = Given.Noon,
            PartitionKey = "a1",
        };
        var message = new InteractionsRecorded
        {
            Interactions = [human, human with { Source = human.Source with { IsBot = true } }],
        };

        var only = Assert.Single(ShopEvents.From(message));
        Assert.Equal(450, only.Rating);
        Assert.Equal("d1", only.Device);
        Assert.All(Enum.GetValues<InteractionKind>(), kind =>
            Assert.Equal($"{kind}", $"{ShopEvents.From(human with { Kind = kind })[0].Kind}"));
    }

    [Fact]
    public void A_delta_without_some_of_its_messages_equals_that_of_the_others()
    {
        KeyValuePair<Guid, IReadOnlyList<ShopEvent>>[] messages =
        [
            .. Enumerable.Range(1, 3).Select(id => KeyValuePair.Create<Guid, IReadOnlyList<ShopEvent>>(
                new Guid(id, 0, 0, new byte[8]), [Given.Order(Given.Noon.AddMinutes(id), id: id)])),
        ];

        var delta = Assert.Single(Given.EveryAggregation().Fold(messages));

        var rest = delta.Without(new HashSet<Guid> { messages[1].Key });

        Assert.Equal([messages[0].Key, messages[2].Key], rest.CountedIds);
        Assert.Equal(
            Given.EveryAggregation().Fold([messages[0], messages[2]])[0].Partial.Fields(), rest.Partial.Fields());
    }

    [Theory]
    [InlineData(0, 3)]
    [InlineData(3, 2)]
    [InlineData(72, 1)]
    [InlineData(40 * 24, 0)]
    public void An_old_event_leaves_only_the_tiles_that_can_still_be_read(int hours, int tiles)
    {
        var set = new FeatureSet(
        [
            _valid with { Windows = [TimeSpan.FromHours(1), TimeSpan.FromDays(1), TimeSpan.FromDays(30)] },
            _valid with { Name = "other", Events = [ShopEventKind.OrderRefunded], Windows = [Tiles.LongestWindow] },
        ]);
        var at = Given.Noon.AddHours(-hours);

        var delta = Assert.Single(set.Fold([new(Guid.NewGuid(), [Given.Order(at)])], readFrom: Given.Noon));

        Assert.Equal(tiles, delta.Partial.Fields().Keys.Count(field => field != StateCodec.NewestField));
        Assert.Equal(tiles > 0, delta.CountedIds.Count > 0);
        Assert.Equal(at, delta.Partial.NewestAt);
    }

    [Theory]
    [InlineData(Tiling.Plain)]
    [InlineData(Tiling.Graded)]
    [Trait("Category", "Slow")]
    public void Leaving_old_tiles_out_changes_no_value_and_no_comparison(Tiling tiling)
    {
        TimeSpan[] windows = [TimeSpan.FromMinutes(10), TimeSpan.FromDays(2), TimeSpan.FromDays(30), new(90, 0, 0, 0)];
        var set = new FeatureSet(Enumerable.Range(1, windows.Length)
            .SelectMany(count => Given.EveryAggregation().Definitions
                .Select(one => one with { Name = $"{one.Name}{count}", Tiling = tiling, Windows = windows[..count] })));
        for (var minutes = 1.0; minutes < 150 * 24 * 60; minutes *= 1.02)
        {
            var order = Given.Order(Given.Noon.AddMinutes(-minutes), 7, "d1");
            var bought = Given.CreateState(set, order);

            var lean = set.Fold([new(Guid.NewGuid(), [order])], readFrom: Given.Noon) is [var delta]
                ? delta.Partial
                : Given.CreateState(set);

            Assert.Equal(bought.Read(Given.Noon), lean.Read(Given.Noon));
            bought.AgeTo(Given.Noon);
            lean.AgeTo(Given.Noon);
            Assert.Equal(bought.Fields(), lean.Fields());
        }
    }
}

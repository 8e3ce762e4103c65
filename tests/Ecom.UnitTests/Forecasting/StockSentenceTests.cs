using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Api.Forecasting;
using Ecom.Console.Products;
using Ecom.Forecasting;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Reorders;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Reads the claims out of the sentences about random products, and checks them against the days.</summary>
[Trait("Category", "Slow")]
public sealed class StockSentenceTests
{
    private const string Number = @"(less than one|[\d,]*\d|[Nn]one)";
    private const string Date = @"(\d+ [A-Z]\w+(?: \d{4})?)";

    private static readonly DateOnly _today = new(2027, 1, 1);

    private readonly Dictionary<string, Regex> _patterns = [];
    private readonly Dictionary<string, int> _uses = [];
    private readonly Dictionary<string, string> _contradictions = [];
    private string _text = "";

    [Fact]
    public void No_sentence_contradicts_its_figures()
    {
        for (var seed = 0; seed < 3_000; seed++)
        {
            var review = new StockReview(Draw(seed));
            CheckSummary(review);
            if (review.IsDue)
            {
                CheckReason(review);
            }
        }

        Guard.Holds(_contradictions.Select(one => $"'{one.Key}' is wrong in: {one.Value}"));
        Assert.DoesNotContain(0, _uses.Values);
    }

    private void CheckSummary(StockReview review)
    {
        var (stock, lost) = (review.Product.Projection, review.Path.Lost);
        var sent = ProjectionEndpoints.Describe(review.Product, [new StockDay { Day = _today, Sold = 0 }]);
        _text = $"{sent.ProductId}: {string.Join(' ', sent.Describe(_today))}";

        Check("No shortage", _ => lost.Sum() < 1 && sent.BackOrders == 0 && sent.UnitsLost == 0);
        Check("not reordered", _ => review.Order.Needed <= sent.BackOrders && sent.OrderBy is null);
        Check($"waiting for {Number}", said => said[0] == stock.BackOrders);
        Check("too little", _ => !review.IsDue && review.Product.Projection.Outlook.Sum(0, 8) < 1);
        Check("new order|An order today", _ => !review.Product.IsCleared);
        Check($"order by {Date}", said => stock.Calendar.TakesOrders(said[0]));
        CheckShortage(review);
    }

    private void CheckReason(StockReview review)
    {
        var (stock, arrival) = (review.Product.Projection, review.Order.ArrivalDay);
        var proposal = review.ToProposal(default, new DateTimeOffset(_today, default, default));
        var supplied = stock.WithOrder(proposal.Quantity).Project(stock.Outlook.Units.Length);
        _text = $"{proposal.ProductId}: {ReorderReason.Describe(proposal)}";

        Check($"{Number} expected to sell in the {Number} days", said => IsDemand(said[0], said[1]));
        Check($"{Number} expected to sell until {Date}", said => IsDemand(said[0], said[1] + 1));
        Check($"{Number} to come back", said => said[0] <= supplied.Returned.Sum() + 1);
        Check($"on {Date} comes too late", said => said[0] >= stock.EndDay || review.Path.Lost.Take(said[0]).Sum() > 0);
        Check($"{Number} would do", said => said[0] > 0 && said[0] < proposal.Quantity);
        Check($"takes orders on {Date}", said => said[0] > 0 && stock.Calendar.TakesOrders(said[0]));
        Assert.False(
            !review.Order.IsLast && stock.BackOrders == 0 && !(proposal.OrderBy <= _today.AddDays(60)), _text);
        Check("last day to order was", _ => proposal.OrderBy < _today);
        Check(
            $"more lasts? until {Date}",
            said => said[0] >= arrival && supplied.Lost.Take(said[0] + 1).Skip(arrival).Sum() < 1);

        // Unless a shortage is named, what the shop has must not exceed what it needs.
        Check($"{Number} in stock(?!.*is short).*; {Number} expected", said =>
            said[0] + proposal.UnderWay + proposal.ExpectedReturns
                <= said[1] + proposal.BackOrders + proposal.SafetyStock + 1
            || _text.Contains("too late", StringComparison.Ordinal));
        CheckShortage(review);

        bool IsDemand(int units, int days) => Math.Abs(units - stock.Outlook.Sum(0, days)) <= 0.501;
    }

    private void CheckShortage(StockReview review)
    {
        var (stock, lost, arrival) = (review.Product.Projection, review.Path.Lost, review.Order.ArrivalDay);
        Check($"short from {Date}", said => lost[said[0]] > 0 && lost[..said[0]].Sum() < 1);
        Check(
            $"short from {Date}(?:, and the|.*too late for about) {Number}",
            said => said[0] < arrival && Math.Abs(said[1] - lost[said[0]..arrival].Sum()) <= 0.51);
        Check(
            $"short from {Date}.*last day to order[a-z, ]* is {Date}",
            said => said[1] >= 0 && stock.Calendar.TakesOrders(said[1])
                && stock.GetArrival(said[1]) <= said[0] && stock.GetArrival(said[1] + 1) > said[0]);
    }

    private void Check(string claim, Func<int[], bool> holds)
    {
        _patterns[claim] = _patterns.GetValueOrDefault(claim) ?? new Regex(claim);
        var match = _patterns[claim].Match(_text);
        _uses[claim] = _uses.GetValueOrDefault(claim) + (match.Success ? 1 : 0);
        if (match.Success && !holds([.. match.Groups.Values.Skip(1).Select(group => Parse(group.Value))]))
        {
            _contradictions.TryAdd(claim, _text);
        }
    }

    // Returns a number, or a date as days from today.
    private static int Parse(string text) => text.Split(' ') switch
    {
        ["none" or "None"] or ["less", "than", "one"] => 0,
        [_] => int.Parse(text, NumberStyles.AllowThousands, CultureInfo.InvariantCulture),
        [_, _] => Parse($"{text} {_today.Year}"),
        _ => DateOnly.Parse(text, CultureInfo.InvariantCulture).DayNumber - _today.DayNumber,
    };

    private static ProductStock Draw(int seed)
    {
        var random = new Random(seed);
        var (id, rate) = ($"p{seed}", MathF.Pow(10, (4.5f * random.NextSingle()) - 2.5f));
        var (first, end) = OneIn(3) ? (random.Next(-50, 150), random.Next(150, 300)) : (0, 900);
        var (closed, delivery, share) = (random.Next(-10, 60), random.Next(-10, 120), 0.04 * random.NextDouble());
        float[] demand = [.. Enumerable.Range(0, 900).Select(day => day >= first && day < end ? rate : 0.0005f)];
        var stock = OneIn(4) ? 0 : DrawUnits();
        return new ProductStock
        {
            ProductId = id,
            Today = _today,
            IsStocked = true,
            IsCleared = OneIn(8),
            Stock = stock,
            BackOrders = stock == 0 && OneIn(2) ? random.Next(20) : 0,
            SoldUntil = OneIn(4) ? _today.AddDays(random.Next(200)) : null,
            Outlook = new(id, _today.AddDays(-1), new(demand, random.Next(3), 0.1 * random.NextDouble(), 0)),
            Deliveries = OneIn(2) ? [new(default, _today.AddDays(delivery), DrawUnits(), delivery < 0)] : [],
            Calendar = OneIn(3) ? new(default, [DayOfWeek.Tuesday], [(closed, closed + 20)]) : OrderCalendar.Always,
            Returns = OneIn(2) ? null : new()
            {
                ProductId = id,
                Origin = _today.AddDays(-1),
                Rate = 20 * share,
                Shares = [.. new double[5], .. Enumerable.Repeat(share, 20)],
                Due = [.. Enumerable.Repeat(10 * share * rate, 24)],
            },
            Supply = new()
            {
                ProductId = id,
                LeadTimeDays = random.Next(OneIn(2) ? 10 : 100),
                CoverDays = random.Next(40),
                PackSize = OneIn(3) ? 12 : 1,
                OrderQuantity = OneIn(8) ? 25 : null,
                UpdatedAt = default,
                UpdatedBy = "test",
            },
        }.WithProjection(new ForecastingOptions());

        bool OneIn(int cases) => random.Next(cases) == 0;

        int DrawUnits() => 1 + (int)(rate * random.Next(OneIn(2) ? 20 : 200));
    }
}

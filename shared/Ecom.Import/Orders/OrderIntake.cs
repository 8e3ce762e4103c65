using Ecom.Import.Customers;
using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Products;
using Ecom.Import.Reading;

namespace Ecom.Import.Orders;

/// <summary>Validates the rows of an order and creates its events.</summary>
public sealed class OrderIntake(
    People people, Catalogue catalogue, HistoryTotals figures, EventJson json, DateTimeOffset latest,
    Action<PreparedEvent> add)
{
    private readonly OrderReader _reader = new(people, catalogue);
    private readonly OrderEvents _events = new(json);

    /// <summary>Orders that were cancelled or are unpaid.</summary>
    public List<Cancellation> Cancellations { get; } = [];

    /// <summary>Processes the rows with one order number.</summary>
    public void Add(IReadOnlyList<Record> group, RowErrors errors)
    {
        if (group[0].Key.Length == 0)
        {
            errors.Add(group[0], "the row has no order number", Targets.Order);
            return;
        }

        var returns = ReturnRows.Find(group);
        if (Array.Find(returns, row => row.IsRejected) is { } rejected)
        {
            errors.Add(rejected, "the row cannot be read");
        }
        else if (returns.Length < group.Count)
        {
            AddOrder(returns.Length == 0 ? group : [.. group.Except(returns)], returns, errors);
        }
        else if (returns.First(Targets.Time) is null)
        {
            errors.Add(returns[0], "the return has no date; import it together with its order");
        }
        else if (ReturnRows.AddTo(_reader.ReadAbsent(returns, errors), returns, errors) is var order
            && errors.Found.Count == 0)
        {
            figures.Add(order, returns);
            AddEvents(order, returns);
        }
    }

    private void AddEvents(ShopOrder order, IReadOnlyList<Record> rows)
    {
        foreach (var item in _events.Create(order, rows))
        {
            add(item with { IsOrderEvent = true });
        }
    }

    private void AddOrder(IReadOnlyList<Record> group, Record[] returns, RowErrors errors)
    {
        if (RepeatedNumbers.AreFromSeveralStores(group))
        {
            figures.Lines += group.Count(OrderReader.IsLine);
            errors.Add(group[0], $"number {group[0].Key} stands for another order in each file: import the files of "
                + "each store or till on their own");
            return;
        }

        var rows = RepeatedNumbers.RemoveCopies(OrderVersions.SelectNewest(group), figures);
        figures.Lines += rows.Count(row => !row.IsRejected && OrderReader.IsLine(row));
        if (rows.Count < group.Count)
        {
            figures.RepeatedLines += group.Count(OrderReader.IsLine) - rows.Count(OrderReader.IsLine);
        }

        if (rows.FirstOrDefault(row => row.IsRejected) is { } rejected)
        {
            errors.Add(rejected, "the row cannot be read");
        }
        else if (RepeatedNumbers.IsReused(rows))
        {
            errors.Add(rows[0], $"number {group[0].Key} stands for orders of several customers: name an order by two "
                + "columns, as in \"order\": \"Date + Receipt No\" of a mapping, or in the answer column.order");
        }
        else if (rows[0].Flag(Targets.Test) == true)
        {
            figures.AddUnsold(Targets.Test);
        }
        else
        {
            AddByStatus(rows, returns, errors);
        }
    }

    private void AddByStatus(IReadOnlyList<Record> rows, Record[] returns, RowErrors errors)
    {
        var state = new OrderState(rows);
        if (state.Status == OrderState.None)
        {
            Skip(rows, state);
            if (rows[0].Table.Export.CountsCancelled && OrderState.AreCancelled(rows))
            {
                Read(rows, returns, state, errors);
            }
        }
        else if (state.Status is null or OrderState.Sale or OrderState.Refund || rows[0].Table.IsProvisional)
        {
            // The owner must see the orders to check the columns, before the statuses are explained.
            Read(rows, returns, state, errors);
        }
        else
        {
            errors.Add(state.StatusSource!.Value.Row,
                $"status '{state.Status}' is not known; a mapping says whether it means sale, none or refund");
        }
    }

    private void Skip(IReadOnlyList<Record> rows, OrderState state)
    {
        var actor = people.GetActor(rows, $"order-{rows[0].Key}");
        figures.AddUnsold(state.StatusSource!.Value.Word.ToLowerInvariant());
        var isUnpaid = OrderState.AreUnpaid(rows);
        if ((isUnpaid || OrderState.AreCancelled(rows)) && _events.Cancel(rows, actor, isUnpaid) is { } cancellation)
        {
            Cancellations.Add(cancellation);
        }

        if (state.AwaitsPayment && _events.Announce(rows, actor) is { } pending)
        {
            add(pending);
        }
    }

    private void Read(IReadOnlyList<Record> rows, Record[] returns, OrderState state, RowErrors errors)
    {
        var order = ReturnRows.AddTo(_reader.Read(rows, state, errors), returns, errors);
        if (order.IsFree && rows[0].Table.Has(Targets.Price) && !People.HasIdentity(rows))
        {
            foreach (var row in rows)
            {
                errors.Add(row, "goods without a price that nobody bought are a change of stock, no sale");
            }
        }

        if (errors.Found.Count == 0 && order.PlacedAt + json.Shift > latest)
        {
            errors.Add(rows[0], $"time '{rows.First(Targets.Time)}' is in the future");
        }

        // Stripe reports its payments itself, under other ids than the shop's.
        var payment = errors.Found.Count == 0 && rows.First(Targets.Payment) is not null && !state.AwaitsPayment
            && rows.First("paymentMethod")?.Contains("stripe", StringComparison.OrdinalIgnoreCase) != true
            ? PaymentJson.Attempt(json, order, rows, errors)
            : null;
        if (errors.Found.Count > 0)
        {
            return;
        }

        var giftCards = order.Sold
            .Where(line => StatedFacts.IsGiftCard(line.Row) || catalogue.IsGiftCard(line.Product));
        figures.Add(order, rows, giftCards.Sum(line => line.Amount));
        var lines = rows.Where(OrderReader.IsLine).ToArray();
        figures.IdenticalLines += lines.Length - lines.Distinct(Record.SameContent).Count();
        catalogue.AddSale(order);
        people.Facts.Add(order.Actor.Customer, rows, order.PlacedAt);
        AddEvents(order, rows);
        if (payment is not null)
        {
            add(payment);
        }
    }
}

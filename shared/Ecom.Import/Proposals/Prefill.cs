using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Assigns the columns that have common names.</summary>
internal static class Prefill
{
    private const string Optional = "customer email phone cancelled currency country coupon";
    private const string Campaign = " campaign campaignSource campaignMedium campaignTerm campaignContent url referrer";

    public static void Fill(MappingDraft draft)
    {
        if (draft.Kind == RecordKind.Products && draft.Lacks("stock", Targets.Location))
        {
            FillLocations(draft);
        }

        if (draft.Recognised is not null)
        {
            return;
        }

        if (draft.IsReturns)
        {
            draft.Fill(Targets.Time, draft.MatchBest(Targets.Time, "refundTime"));
            draft.Fill(Targets.Quantity, draft.MatchBest(Targets.Returned));
            draft.Fill(Targets.Status,
                draft.Match(Targets.Status, "isRefunded").FirstOrDefault(one => !one.IsFlag && !one.IsNumber));
        }
        else if (draft.Kind == RecordKind.Events)
        {
            draft.Fill(Targets.Event, draft.Unused.FirstOrDefault(Words.HoldsEvents));
        }

        foreach (var target in GetFields(draft).Split(' '))
        {
            // A code or an address that a row lacks may be in the next column.
            var named = draft.Match(target).Where(one => target != Targets.Type || Words.HasTypes(one));
            draft.Fill(target, [.. target is Targets.Product or Targets.Name or Targets.Email ? named : named.Take(1)]);
        }

        // The amounts of sales have questions of their own.
        if (!draft.IsSales && draft.Lacks(Targets.Price))
        {
            var amount = draft.MatchBest(Targets.Price, CommonNames.Vague) ?? draft.MatchBest("listPrice");
            draft.Fill(draft.IsReturns ? "refunded" : Targets.Price, amount);
        }
    }

    /// <summary>Assigns columns without values, which later rows or the next export may fill.</summary>
    public static void FillEmpty(MappingDraft draft)
    {
        foreach (var target in draft is { Recognised: null, IsSales: true } ? Optional.Split(' ') : [])
        {
            draft.Fill(target, draft.Unused.FirstOrDefault(one => one.Words.Count == 0 && one.Is(target)));
        }
    }

    private static string GetFields(MappingDraft draft) => draft.Kind switch
    {
        RecordKind.Orders when draft.IsReturns =>
            "refund order time product name quantity refunded price status currency",
        RecordKind.Orders =>
            "order time customer email phone product name quantity paymentStatus status type cancelled "
            + "refunded returned currency country coupon category brand listPrice cost affiliation" + Campaign,
        RecordKind.Products =>
            "product name price cost stock category brand active currency group kind description image "
            + "link attribute.material attribute.colour attribute.size",
        RecordKind.Customers => "customer email phone country region city gender birthday registered marketing street "
            + "postcode firstName buyerName",
        RecordKind.Events => "event time customer email visitor session product name order quantity price currency "
            + "category brand rating path" + Campaign,
        _ => "time amount customer email currency",
    };

    // Shopify's inventory ends with a column for each location, and Loyverse has "In stock [Leeds]".
    private static void FillLocations(MappingDraft draft)
    {
        if (draft.Recognised is { Name: "shopify-inventory", Header: null })
        {
            foreach (var column in draft.Unused.SkipWhile(one => !one.Keys.Contains("coo")).Skip(1).ToArray())
            {
                FillLocation(draft, column, column.Name);
                draft.SetWord(Targets.StockAt + column.Name, "not stocked", "");
            }
        }

        foreach (var column in draft.Recognised is null ? draft.Unused.ToArray() : [])
        {
            if (column.Name.Split('[', ']') is ["In stock ", [_, ..] store, ""])
            {
                FillLocation(draft, column, store);
                draft.SetWord(Targets.Price, "variable", "");
            }
        }
    }

    private static void FillLocation(MappingDraft draft, SampledColumn stock, string store)
    {
        draft.Fill(Targets.StockAt + store, stock);
        draft.Fill(Targets.Price, draft.Sample.Find($"Price [{store}]"));
    }
}

using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Endpoints;
using Ecom.Forecasting.Storage;

namespace Ecom.UnitTests.Forecasting;

/// <summary>The typed client exposes every field of forecasting's responses.</summary>
public sealed class ClientFieldsTests
{
    private static readonly (Type Answer, Type Read)[] _pairs =
    [
        (typeof(ForecastAnswer), typeof(Ecom.Client.ProductForecast)),
        (typeof(ReorderProposal), typeof(Ecom.Client.ReorderProposal)),
        (typeof(Supplier), typeof(Ecom.Client.ShopSupplier)),
        (typeof(SupplierRequest), typeof(Ecom.Client.SupplierTerms)),
        (typeof(SupplierTotal), typeof(Ecom.Client.DueWithSupplier)),
        (typeof(SupplyRequest), typeof(Ecom.Client.ProductSupply)),
        (typeof(PurchaseOrder), typeof(Ecom.Client.SupplierOrder)),
        (typeof(StockHealth), typeof(Ecom.Client.StockHealth)),
        (typeof(WhatIfAnswer), typeof(Ecom.Client.WhatIfAnswer)),
        (typeof(BestPriceAnswer), typeof(Ecom.Client.BestPriceAnswer)),
        (typeof(Correction), typeof(Ecom.Client.ForecastCorrection)),
        (typeof(Accuracy), typeof(Ecom.Client.ForecastAccuracy)),
    ];

    [Fact]
    public void The_client_has_every_field() =>
        Guard.Holds(_pairs.SelectMany(pair => FieldsOf(pair.Answer).Except(FieldsOf(pair.Read))
            .Select(field => $"Ecom.Client.{pair.Read.Name} lacks {field}.")));

    private static IEnumerable<string> FieldsOf(Type type)
    {
        var json = JsonSerializerOptions.Web.GetTypeInfo(type);
        return json.Kind == JsonTypeInfoKind.Enumerable
            ? FieldsOf(json.ElementType!)
            : json.Properties.Where(field => field.Get is not null).SelectMany(field =>
                FieldsOf(field.PropertyType).Select(inner => $"{field.Name}.{inner}").Prepend(field.Name));
    }
}

using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Ecom.Api.Forecasting;
using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Suppliers;

namespace Ecom.UnitTests.Forecasting;

/// <summary>The typed client exposes every field of forecasting's responses.</summary>
public sealed class ClientFieldsTests
{
    private static readonly (Type Answer, Type Read)[] _pairs =
    [
        (typeof(ForecastResponse), typeof(Ecom.Client.ProductForecast)),
        (typeof(OutlookResponse), typeof(Ecom.Client.YearOutlook)),
        (typeof(ShopGrowth), typeof(Ecom.Client.ShopGrowth)),
        (typeof(ServiceLevelReport), typeof(Ecom.Client.ServiceLevelReport)),
        (typeof(ReorderProposal), typeof(Ecom.Client.ReorderProposal)),
        (typeof(Supplier), typeof(Ecom.Client.ShopSupplier)),
        (typeof(SupplierRequest), typeof(Ecom.Client.SupplierTerms)),
        (typeof(SupplierTotal), typeof(Ecom.Client.DueWithSupplier)),
        (typeof(SupplyRequest), typeof(Ecom.Client.ProductSupply)),
        (typeof(Purchase), typeof(Ecom.Client.Purchase)),
        (typeof(PurchaseRequest), typeof(Ecom.Client.PurchaseRequest)),
        (typeof(BuyingPlan), typeof(Ecom.Client.BuyingPlan)),
        (typeof(ProductBuyingPlan), typeof(Ecom.Client.ProductBuyingPlan)),
        (typeof(ProjectedStock), typeof(Ecom.Client.ProjectedStock)),
        (typeof(StockHealth), typeof(Ecom.Client.StockHealth)),
        (typeof(NotRestocked), typeof(Ecom.Client.NotRestocked)),
        (typeof(WhatIfResponse), typeof(Ecom.Client.WhatIfAnswer)),
        (typeof(Correction), typeof(Ecom.Client.ForecastCorrection)),
        (typeof(Accuracy), typeof(Ecom.Client.ForecastAccuracy)),
    ];

    [Fact]
    public void The_client_has_every_field() =>
        Guard.Holds(_pairs.SelectMany(pair => GetFields(pair.Answer).Except(GetFields(pair.Read))
            .Select(field => $"Ecom.Client.{pair.Read.Name} lacks {field}.")));

    private static IEnumerable<string> GetFields(Type type)
    {
        var json = JsonSerializerOptions.Web.GetTypeInfo(type);
        return json.Kind == JsonTypeInfoKind.Enumerable
            ? GetFields(json.ElementType!)
            : json.Properties.Where(field => field.Get is not null).SelectMany(field =>
                GetFields(field.PropertyType).Select(inner => $"{field.Name}.{inner}").Prepend(field.Name));
    }
}

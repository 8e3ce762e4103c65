namespace Ecom.Forecasting.Advice;

/// <summary>The outcome of a plan at one level of demand.</summary>
internal sealed record PlanSales(double Units, double? Lost, long? Revenue, long? Margin, long? NetRevenue = null);
